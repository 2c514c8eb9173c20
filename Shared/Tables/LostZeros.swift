/// Matches identifying numbers whose leading zeros a spreadsheet has dropped: `412` finds `000412` if that is unique.
public enum LostZeros {
    /// The maximum length of the numbers of people, cards and accounts.
    public static let longest = 10

    /// What a number may have been: itself, then with more and more zeros in front.
    public static func candidates(_ number: String) -> [String] {
        guard let first = number.first, first != "0", number.utf8.allSatisfy({ (48...57).contains($0) }), number.count < longest else {
            return [number]
        }
        return (0...(longest - number.count)).map { String(repeating: "0", count: $0) + number }
    }

    /// Returns the value under a number, or else under its only match with leading zeros; nil if none or several match.
    public static func find<Value>(_ number: String, in known: [String: Value]) -> Value? {
        if let value = known[number] { return value }
        let found = candidates(number).compactMap { known[$0] }
        return found.count == 1 ? found.first : nil
    }
}
