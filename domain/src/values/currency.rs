//! Currencies of ISO 4217 and their number of decimals. Amounts are integers in the smallest unit
//! of the currency.

/// All currencies in use, grouped by number of decimals.
const BY_DECIMALS: [(u32, &str); 4] = [
    (0, "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF"),
    (
        2,
        "AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BMD BND BOB BOV BRL BSD BTN BWP \
         BYN BZD CAD CDF CHE CHF CHW CNY COP COU CRC CUP CVE CZK DKK DOP DZD EGP ERN ETB EUR FJD \
         FKP GBP GEL GHS GIP GMD GTQ GYD HKD HNL HTG HUF IDR ILS INR IRR JMD KES KGS KHR KPW KYD \
         KZT LAK LBP LKR LRD LSL MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MXV MYR MZN NAD \
         NGN NIO NOK NPR NZD PAB PEN PGK PHP PKR PLN QAR RON RSD RUB SAR SBD SCR SDG SEK SGD SHP \
         SLE SOS SRD SSP STN SVC SYP SZL THB TJS TMT TOP TRY TTD TWD TZS UAH USD USN UYU UZS VED \
         VES WST XCD XCG YER ZAR ZMW ZWG",
    ),
    (3, "BHD IQD JOD KWD LYD OMR TND"),
    (4, "CLF UYW"),
];

/// Number of decimals of a currency, given its code in capital letters. `None` if the currency does
/// not exist.
pub fn decimals(code: &str) -> Option<u32> {
    let found = BY_DECIMALS.iter().find(|(_, codes)| codes.split(' ').any(|one| one == code));
    found.map(|(decimals, _)| *decimals)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn currencies_have_the_decimals_of_iso_4217() {
        let known = [("EUR", 2), ("ISK", 0), ("UGX", 0), ("KWD", 3), ("MGA", 2), ("CLF", 4)];
        for (code, expected) in known {
            assert_eq!(decimals(code), Some(expected), "{code}");
        }
        for unknown in ["EUX", "eur", "EU", "", "EUR USD", "XXX"] {
            assert_eq!(decimals(unknown), None, "{unknown}");
        }
    }

    #[test]
    fn currencies_are_listed_once() {
        let mut all: Vec<_> = BY_DECIMALS.iter().flat_map(|(_, codes)| codes.split(' ')).collect();
        assert!(all.iter().all(|code| code.len() == 3));
        let count = all.len();
        all.sort_unstable();
        all.dedup();
        assert_eq!(all.len(), count);
    }
}
