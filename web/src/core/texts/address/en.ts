export const en = {
  lines: "Street, number and floor",
  door: "Door",
  pin_hint:
    "The courier rides to this point. Choose a suggested address or tap the map to move it.",
  pin_missing: "Choose a suggested address, or tap the entrance on the map.",
  required: "Please fill this in.",
  coordinates: "Coordinates",
  coordinates_hint: "Copy them from a map app, for example {example}.",
  use_position: "Use my location",
  no_position: "The device gave no location. Please enter the place by hand.",
  pin_old: "The pin still marks the earlier address. Choose a suggestion, or move the pin.",
  pin_right: "The pin is right",
  pin_far: "The pin is {distance} from {place}. The courier rides to the pin.",
  pin_elsewhere: "The pin is at {place}, which is not this street. The courier rides to the pin.",
  pin_rough: "The map knows only the street. Move the pin to the door.",
  move_pin: "Move the pin there",
  number_missing: "Add the house number, or move the pin to the door.",
} as const;
