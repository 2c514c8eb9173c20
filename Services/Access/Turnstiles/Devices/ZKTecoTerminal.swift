/// What the gates and the bridge both know of ZKTeco's terminals.
enum ZKTecoTerminal {
    /// The `DeviceType` of a terminal in access-control mode (A&C PUSH), which the bridge does not serve.
    static let accessControlType = "acc"

    /// The offset of allow-list users' numbers in a terminal.
    ///
    /// Below it are the users enrolled at the terminal, its administrator among them,
    /// whom the same number would replace.
    static let firstListUser = 900_000_000

    /// Returns the terminal's PIN for an allow-list user; nil if it would not fit a PIN's nine digits.
    static func pin(ofListUser user: Int) -> String? { (1..<100_000_000).contains(user) ? String(firstListUser + user) : nil }

    /// Returns the allow-list user for a terminal's PIN; nil for a user enrolled at the terminal.
    static func listUser(ofPIN pin: Int) -> Int? { pin > firstListUser ? pin - firstListUser : nil }
}
