import CLibPQ
import Foundation
import Kernel

/// Opens libpq connections with the operator's parameters, and with timeouts on all that could wait for ever.
enum Opening {
    /// The idle seconds after which both ends send TCP keepalives.
    private static let silence = 10
    /// The TCP user timeout in milliseconds, on our side and at the server.
    private static let patience = 15_000

    /// An open connection; its owner finishes it.
    struct Opened {
        let handle: OpaquePointer
        let deadline: Deadline
        /// The session's `statement_timeout`; nil for none.
        let statementTimeout: Duration?

        /// Runs plain text within the deadline; the caller clears the result.
        func execute(_ text: String) -> OpaquePointer? { deadline.within(statementTimeout) { PQexec(handle, text) } }

        /// Why the connection is of no use any more.
        var loss: PostgresError { deadline.error ?? PostgresError(sqlState: "08006", message: complaint(of: handle)) }

        func finish() {
            PQfinish(handle)
            deadline.close()
        }
    }

    /// Connects, waiting no longer than the configuration allows.
    static func connect(_ configuration: DatabaseConfiguration) throws(PostgresError) -> Opened {
        let parameters = ServerOrder.sorted(try parameters(of: configuration))
        let handle = try connect(parameters)
        ServerOrder.noteConnected(Server(of: handle))
        do {
            return Opened(
                handle: handle, deadline: try Deadline(handle), statementTimeout: statementTimeout(in: parameters["options"] ?? ""))
        } catch {
            PQfinish(handle)
            throw error
        }
    }

    private static let timeoutOption = TextPattern("statement[_-]timeout=([0-9.]+)([a-z]*)")

    /// The timeout that the server takes from these options: the last one, which may be the operator's. Nil for none.
    static func statementTimeout(in options: String) -> Duration? {
        guard let last = timeoutOption.matches(in: options).last, let number = Double(last[1]), number > 0 else { return nil }
        let secondsOfUnit: [String: Double] = ["us": 1e-6, "s": 1, "min": 60, "h": 3600, "d": 86_400]
        return .seconds(number * (secondsOfUnit[last[2]] ?? 1e-3))
    }

    private static func connect(_ parameters: [String: String]) throws(PostgresError) -> OpaquePointer {
        let keys = parameters.map { strdup($0.key) }
        let values = parameters.map { strdup($0.value) }
        defer { for text in keys + values { free(text) } }
        let names = keys.map { UnsafePointer<CChar>($0) } + [nil]
        let texts = values.map { UnsafePointer<CChar>($0) } + [nil]
        guard let opened = PQconnectdbParams(names, texts, 0) else {
            throw PostgresError(sqlState: "08001", message: "no memory for a connection")
        }
        if PQstatus(opened) == CONNECTION_OK { return opened }
        let message = complaint(of: opened)
        // The server's language is its operator's. Its code libpq tells only to those who asked beforehand, so the server is asked again.
        var code = PQconnectionNeedsPassword(opened) == 1 ? "28P01" : nil
        if code == nil, isServers(message) {
            PQsetErrorVerbosity(opened, PQERRORS_VERBOSE)
            PQreset(opened)
            PQsetErrorVerbosity(opened, PQERRORS_DEFAULT)
            if PQstatus(opened) == CONNECTION_OK { return opened }
            code = sqlState(in: complaint(of: opened))
        }
        PQfinish(opened)
        throw PostgresError(sqlState: code ?? "08001", message: message, whileConnecting: true)
    }

    /// Returns libpq's last error message for a connection.
    static func complaint(of handle: OpaquePointer) -> String {
        String(cString: PQerrorMessage(handle)).trimmingCharacters(in: .whitespacesAndNewlines)
    }

    /// Returns whether a message comes from the server: a severity in its language, a colon and two spaces.
    private static func isServers(_ message: String) -> Bool { message.contains(":  ") }

    /// Returns the first SQLSTATE in a verbose error message: `FATAL:  53300: …`, `ВАЖНО:  53300: …`.
    static func sqlState(in message: String) -> String? {
        message.firstMatch(of: #/:  ([0-9A-Z]{5}): /#).map { String($0.output.1) }
    }

    /// Returns libpq's connection parameters: the operator's, and our defaults for those that he has not set.
    static func parameters(of configuration: DatabaseConfiguration) throws(PostgresError) -> [String: String] {
        var all = [
            "connect_timeout": "5", "keepalives_idle": "\(silence)", "keepalives_interval": "5", "keepalives_count": "3",
            "tcp_user_timeout": "\(patience)", "fallback_application_name": configuration.applicationName,
            // Of several servers the one that takes what is written.
            "target_session_attrs": "primary",
        ]
        let given = try parsed(configuration.conninfo)
        all.merge(given) { $1 }
        if let name = configuration.sessionName { all["application_name"] = name }
        // Texts are read and written as UTF-8, whatever the operator's terminal speaks.
        all["client_encoding"] = "UTF8"
        let settings = settings(of: configuration).map { "-c \($0.0)=\($0.1)" }
        // The last of two wins: what he sets by himself is meant.
        let his = given["options"] ?? ProcessInfo.processInfo.environment["PGOPTIONS"]
        all["options"] = (settings + [his].compactMap(\.self)).joined(separator: " ")
        return all
    }

    /// Returns the server settings for our sessions.
    ///
    /// The server's default keepalive comes after two hours; until then it would keep the locks of a session whose
    /// machine or network is gone, the outbox sender's lock among them. JIT is off: it adds a hundred milliseconds to
    /// statements that take a few. A random page costs little more than a sequential one, in memory and on an SSD: at
    /// the default cost of 4 the planner scans all schools' rows of a table rather than one school's by an index.
    private static func settings(of configuration: DatabaseConfiguration) -> [(String, String)] {
        var settings = [
            ("statement_timeout", "\(configuration.statementTimeout.milliseconds)"), ("idle_in_transaction_session_timeout", "30000"),
            ("tcp_keepalives_idle", "\(silence)"), ("tcp_keepalives_interval", "5"), ("tcp_keepalives_count", "3"),
            ("tcp_user_timeout", "\(patience)"), ("jit", "off"), ("random_page_cost", "1.1"),
        ]
        if let schema = configuration.schema { settings.append(("search_path", schema)) }
        return settings + configuration.settings.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    /// A connection string or URL as libpq itself reads it.
    private static func parsed(_ conninfo: String) throws(PostgresError) -> [String: String] {
        var complaint: UnsafeMutablePointer<CChar>?
        guard let options = PQconninfoParse(conninfo, &complaint) else {
            defer { PQfreemem(complaint) }
            let reason = complaint.map { String(cString: $0).trimmingCharacters(in: .whitespacesAndNewlines) } ?? "no memory"
            throw PostgresError(sqlState: "08001", message: "postgres.url cannot be read: \(reason)")
        }
        defer { PQconninfoFree(options) }
        var given: [String: String] = [:]
        var option = options
        while let keyword = option.pointee.keyword {
            if let value = option.pointee.val { given[String(cString: keyword)] = String(cString: value) }
            option += 1
        }
        return given
    }
}
