/** Texts about push messages on this device, for all apps. */

export const en = {
  title: "Notifications",
  on: "On",
  off: "Off",
  blocked: "Blocked",
  on_about: "This device gets notifications, also while the app is closed.",
  off_about: "Get notifications on this device, also while the app is closed.",
  blocked_about:
    "Your browser blocks notifications. Allow them under the icon beside the address. For an installed app, allow them in the settings of the device.",
  unavailable_about: "This city cannot send notifications yet.",
  needs_https_about: "Notifications need a secure address that begins with https://.",
  needs_install_about:
    "On an iPhone or iPad, first tap Share and then “Add to Home Screen”. Open the app from there and log in.",
  unsupported_about:
    "This browser cannot show notifications. Try another browser, or a window that is not private.",
  turn_on: "Turn on notifications",
  turn_off: "Turn off",
  not_now: "Not now",
  failed: "The browser could not change the notifications. Check the connection and try again.",
  test: "Send me a test",
  test_sent:
    "The test is on its way. If nothing appears, check “Do not disturb” and the notification settings of this device.",
  test_failed: "The test was not sent. Turn notifications off and on again, then try once more.",
  why_customer: "Hear about your order, also after you close this page.",
  why_kitchen: "Hear of new orders, also while this app is closed.",
  why_courier: "Get offers while the phone is in your pocket.",
  why_desk: "Get alerts, also while this page is closed.",
} as const;
