export const NO_WEBRTC_ADVICE =
  'Open this page in Safari, Chrome or Firefox, not inside another app such as a QR scanner. If this device is in Lockdown Mode, use another one.';
