import Kernel

extension Format {
    /// Translates the day that ends a stored description such as «В музей, 31 января». Ledger keeps its books in Russian.
    public func dueTitle(_ stored: String) -> String {
        guard language != .russian, let ending = stored.firstMatch(of: /, ([0-9]{1,2}\x{A0})(\w+)$/) else { return stored }
        let names: [String] = Format(.russian).monthsInDates
        guard let month = names.firstIndex(of: String(ending.2)) else { return stored }
        return "\(stored[..<ending.range.lowerBound]), \(ending.1)\(monthsInDates[month])"
    }

    private var monthsInDates: [String] {
        (1...12).compactMap { Day(year: 2000, month: $0, day: 1) }.map { String(date($0).filter(\.isLetter)) }
    }
}
