/// The check digits of taxpayers' numbers and of bank accounts.
enum CheckDigits {
    static func isINN(_ number: String) -> Bool {
        let digits = number.compactMap(\.wholeNumberValue)
        let weights = [3, 7, 2, 4, 10, 3, 5, 9, 4, 6, 8]
        func holds(at place: Int) -> Bool { sum(digits, weights.suffix(place)) % 11 % 10 == digits[place] }
        guard digits.contains(where: { $0 > 0 }) else { return false }
        return digits.count == 10 ? holds(at: 9) : digits.count == 12 && holds(at: 10) && holds(at: 11)
    }

    /// Whether an account can be at the bank of this BIC. An account at the Treasury begins with 0 and has no check digit.
    static func isAccount(_ account: String, at bic: String) -> Bool {
        account.hasPrefix("0") || hasKey(account, prefix: isBankOfRussia(bic) ? division(of: bic) : String(bic.suffix(3)))
    }

    static func isAtTreasury(_ account: String) -> Bool { account.hasPrefix("03") }

    static func isCorrespondent(_ account: String, of bic: String) -> Bool {
        hasKey(account, prefix: division(of: bic)) && (!account.hasPrefix("30101") || account.suffix(3) == bic.suffix(3))
    }

    /// Whether a BIC is that of a division of the Bank of Russia, which has no correspondent account.
    static func isBankOfRussia(_ bic: String) -> Bool { ["000", "001", "002"].contains(bic.suffix(3)) }

    private static func division(of bic: String) -> String { "0" + bic.dropFirst(4).prefix(2) }

    private static func hasKey(_ account: String, prefix: String) -> Bool {
        sum((prefix + account).compactMap(\.wholeNumberValue), (0..<23).map { [7, 1, 3][$0 % 3] }) % 10 == 0
    }

    private static func sum(_ digits: [Int], _ weights: some Sequence<Int>) -> Int { zip(digits, weights).reduce(0) { $0 + $1.0 * $1.1 } }
}
