/// What the gates and the bridge both know of ZKTeco's terminals.
enum ZKTecoTerminal {
    /// The `DeviceType` of a terminal that speaks the other dialect.
    static let accessControlType = "acc"

    /// The users of a list are numbered from here. Below are those enrolled at the terminal, its administrator among them, whom a user
    /// of the same number would replace.
    static let firstListUser = 900_000_000

    /// A terminal's numbers have up to nine digits.
    static func pin(ofListUser user: Int) -> String? { (1..<100_000_000).contains(user) ? String(firstListUser + user) : nil }

    /// The list's number for a terminal's; nil for a user of the terminal's own.
    static func listUser(ofPIN pin: Int) -> Int? { pin > firstListUser ? pin - firstListUser : nil }
}
