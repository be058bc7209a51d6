/** Texts of the check of a device, for kitchens and couriers. */

export const en = {
  title: "Check this device",
  about: "Try each part. It takes a few minutes.",
  try: "Try",
  yes: "Yes",
  no: "No",
  untried: "Not tried",
  open: "No result yet",
  works: "Works",
  partly: "Works in part",
  fails: "Does not work",
  late: "The device did not answer in time. If it asks a question, answer it and try again.",
  needs_https: "This needs an address that begins with https://. Ask the operator for it.",
  report: "Result for the operator",
  copy: "Copy the result",
  copied: "Copied",
  not_copied: "Select the text and copy it.",
  sound: "Sound",
  sound_question: "Did you hear the alarm, loud enough for work?",
  sound_apple:
    "End any call, turn off silent mode and headphones, and turn the volume up while the alarm plays.",
  sound_android: "Turn the media volume up, and turn off “Do not disturb” and headphones.",
  sound_desktop: "Check the speaker and its volume, and that this tab is not muted.",
  push: "Notifications",
  push_question: "The city has sent a test message. Did it appear?",
  push_seen: "A real message from the city has arrived.",
  local_question: "This device has made a test message itself. Did it appear?",
  local_seen:
    "The device shows its own messages, but the city cannot send any yet. Tell the operator.",
  push_apple: "In Settings › Notifications, allow them for this app. Turn off any Focus.",
  push_android:
    "Allow them in the browser’s site settings and in Settings › Apps. Turn off “Do not disturb” and battery saving.",
  push_desktop:
    "Allow them under the icon beside the address, and for this browser in the computer’s settings.",
  location: "Location",
  location_found: "Accurate to {metres} m, after {seconds} s.",
  location_found_miles: "Accurate to {metres} ft, after {seconds} s.",
  location_tracker: "With the screen off, only a tracker app sends positions.",
  location_outside: "Then try again outdoors.",
  location_apple:
    "In Settings › Privacy & Security › Location Services, allow Safari Websites and turn on Precise Location.",
  location_android:
    "Turn on Location. Allow it in the browser’s site settings, and allow the browser your precise location in Settings › Apps.",
  location_desktop: "Allow the location under the icon beside the address, or use a phone.",
  screen: "Screen stays on",
  screen_question:
    "Do not touch the device for longer than it usually takes to go dark. Did the screen stay on?",
  screen_held: "Battery saving can still turn it off, so keep the device charged.",
  screen_apple:
    "Turn off Low Power Mode, and update to iOS 18.4 or later. Or set Settings › Display & Brightness › Auto-Lock to Never.",
  screen_android:
    "Turn off battery saving, or choose the longest screen timeout in Settings › Display.",
  screen_desktop: "Turn off sleep in the computer’s power settings.",
  storage: "Storage",
  storage_kept: "A text and a file were stored and read back. The browser has agreed to keep them.",
  storage_loose: "Storing works, but the browser may delete the data, and with it your login.",
  storage_install: "Choose “Install app” in the browser’s menu.",
  storage_room: "Keep some space free on the device.",
  storage_broken:
    "Use a window that is not private, allow this site to store data, and free some space. Then open the app again.",
  print: "Printing",
  print_question: "Did the test ticket come out, whole and on one page?",
  print_dialog: "If a dialog opened, somebody must confirm each ticket there.",
  print_unreported:
    "The browser did not report the printing, so real tickets would wait behind a warning. Update the browser, or use another one.",
  print_apple:
    "The printer needs AirPrint, and the same Wi-Fi as this device. Choose it in the print dialog.",
  print_android:
    "Install the print service of the printer’s maker, and choose the printer in the print dialog.",
  print_desktop:
    "Make the ticket printer the default one, with paper of 80 mm and no headers or footers.",
  test_ticket: "Test ticket. This is no order.",
} as const;
