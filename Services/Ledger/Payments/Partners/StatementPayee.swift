/// Whose bank account a payment of a statement has reached. A number that the statement lacks is empty.
struct StatementPayee: Hashable, Comparable, Codable, Sendable {
    var account: String = ""
    var inn: String = ""

    static func < (one: StatementPayee, other: StatementPayee) -> Bool { (one.account, one.inn) < (other.account, other.inn) }

    /// Whether both name an account or an INN, and these differ.
    func contradicts(_ other: StatementPayee) -> Bool {
        [(account, other.account), (inn, other.inn)].contains { !$0.isEmpty && !$1.isEmpty && $0 != $1 }
    }
}

extension StatementPayee {
    /// Finds both numbers in a text by their lengths.
    init(in text: String) {
        let numbers: [Substring] = text.split { !$0.isASCII || !$0.isNumber }
        account = String(numbers.first { $0.count == 20 } ?? "")
        inn = String(numbers.first { $0.count == 10 || $0.count == 12 } ?? "")
    }
}
