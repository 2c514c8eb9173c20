import Configuration
import Foundation
import Service

/// The `perco.*` settings of a standalone bridge, which name the school's PERCo-Web server.
struct PercoOptions: Sendable {
    static let settings: [Setting] = [
        Setting("perco.url", "address of the school's PERCo-Web server: http://192.168.1.20"),
        Setting("perco.login", "the PERCo-Web operator as whom the bridge reads events"),
        Setting("perco.password", "that operator's password", isSecret: true),
        Setting("perco.authority", "file with the authority that signed the server's certificate"),
        Setting("perco.events", "numbers of the events that are passages, with commas between them", default: "17"),
        Setting("perco.pollSeconds", "seconds between the bridge's polls", .number, default: "5"),
    ]

    /// The server's address, without a final slash.
    let address: String
    let login: String
    let password: String
    var authority: String = ""
    var passages: Set<Int64> = [17]
    var pause: Duration = .seconds(5)
}

extension PercoOptions {
    /// Reads the settings, and adds what is wrong with them to `faults`.
    init(_ reader: ConfigReader, faults: inout [String]) {
        func require(_ isRight: Bool, _ fault: String) { if !isRight { faults.append(fault) } }
        var address: String = reader.string(forKey: "perco.url", default: "")
        while address.hasSuffix("/") { address.removeLast() }
        let parts: URLComponents? = URLComponents(string: address)
        let isPlain: Bool = parts?.user == nil && parts?.query == nil && parts?.fragment == nil
        require(
            ["http", "https"].contains(parts?.scheme ?? "") && parts?.host?.isEmpty == false && isPlain,
            "perco.url must be the server's address without a user, such as http://192.168.1.20")
        let login: String = reader.string(forKey: "perco.login", default: "")
        let password: String = reader.string(forKey: "perco.password", isSecret: true, default: "")
        require(!login.isEmpty && !password.isEmpty, "perco.login and perco.password must name an operator of PERCo-Web")
        let authority: String = reader.string(forKey: "perco.authority", default: "")
        require(authority.isEmpty || FileManager.default.isReadableFile(atPath: authority), "perco.authority: \(authority) cannot be read")
        let events: [Int64?] = BridgeOptions.list(reader.string(forKey: "perco.events", default: "17")).map { Int64($0) }
        require(!events.isEmpty && !events.contains(nil), "perco.events must be numbers with commas between them, such as \"17, 529\"")
        let seconds: Int = reader.int(forKey: "perco.pollSeconds", default: 5)
        require(DeviceSettings.pollRange.contains(seconds), "perco.pollSeconds must be from 2 to 60")
        self.init(
            address: address, login: login, password: password, authority: authority, passages: Set(events.compactMap(\.self)),
            pause: .seconds(seconds))
    }
}
