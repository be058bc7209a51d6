export const en = {
  company: "Enter the company's legal name and address under City › Set-up.",
  country: "The city's country is unknown. Whoever runs the servers must set city.country.",
  tax_number: "Enter your company's tax number first.",
  no_seller:
    "No seller has complete tax details yet, so the file would be empty. Complete them first.",
  company_address:
    "The platform's address lacks postcode and town. Its operators add them under City › Set-up.",
  company_number:
    "The platform's VAT ID is not valid. Its operators correct it under City › Set-up.",
  support:
    "The invoice needs the phone number and the e-mail of support. The platform's operators enter both under City › Set-up.",
  restaurant_postcode:
    "The restaurant's postcode is missing. Its owner enters it under “Tax details”, on the page of payouts.",
  restaurant_number:
    "The restaurant's profile needs a valid VAT ID. Without one, its owner enters under “Tax details” an e-mail (Germany) or the SIREN as register number (France).",
  buyer_address:
    "The buyer's address needs street, postcode and town. Choose “Change the name on the receipt” in the order.",
  buyer_number:
    "The buyer's VAT ID is not valid. Choose “Change the name on the receipt” in the order, and correct it or leave it empty.",
  rate: "France does not accept this invoice's tax rate or currency. Use the PDF, and tell the platform's support.",
} as const;
