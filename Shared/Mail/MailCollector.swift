import CCurl
import Executors
import Foundation

/// Reads a mailbox over POP3 (RFC 1939) and deletes each letter once it is handled.
///
/// The server deletes only at `QUIT`. After a broken connection letters come again, so handlers must be idempotent.
public actor MailCollector {
    private let url: String
    private let user: String
    private let password: String
    private let requiresTLS: Bool
    private let authorityFile: String?
    // libcurl blocks while it speaks.
    private let executor = QueueExecutor(label: "mail.collector")
    public nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

    /// - Parameters:
    ///   - url: `pop3s://host` or `pop3://host:port` (STARTTLS when the server offers it).
    ///   - requiresTLS: whether a server without TLS is refused.
    ///   - authorityFile: of authorities to trust instead of the system's; nil for the system's.
    public init(url: String, user: String, password: String, requiresTLS: Bool = true, authorityFile: String? = nil) {
        var address = url
        while address.hasSuffix("/") { address.removeLast() }
        self.url = address
        self.user = user
        self.password = password
        self.requiresTLS = requiresTLS
        self.authorityFile = authorityFile
    }

    /// Passes the mailbox's letters to `take`, oldest first, and deletes them.
    ///
    /// - Parameters:
    ///   - most: the maximum number of letters in one call.
    ///   - take: returning nil leaves the letter in the mailbox; throwing leaves it and those after it.
    /// - Returns: for how many letters `take` returned true.
    public func collect(most: Int = 500, _ take: @Sendable (Data) async throws -> Bool?) async throws -> Int {
        guard let handle = begin() else { throw MailFailure.unreachable("libcurl could not be started") }
        // Says goodbye, by which the server deletes.
        defer { curl_easy_cleanup(handle) }
        let list = String(decoding: try ask(handle, ""), as: UTF8.self)
        // Each line is a number and a size.
        let numbers = list.split(whereSeparator: \.isNewline).compactMap { $0.split(separator: " ").first.flatMap { Int($0) } }
        var count = 0
        for number in numbers.prefix(most) {
            guard let counts = try await take(try ask(handle, "\(number)")) else { continue }
            if counts { count += 1 }
            _ = try ask(handle, "\(number)", command: "DELE")
        }
        return count
    }

    /// The buffer into which libcurl writes the response to one request.
    private final class Answer {
        var data = Data()
    }

    /// - Parameters:
    ///   - letter: its number; empty for the list of all.
    ///   - command: what is done with it instead of reading it.
    private func ask(_ handle: UnsafeMutableRawPointer, _ letter: String, command: String? = nil) throws -> Data {
        let answer = Answer()
        curl_easy_set_text(handle, CURLOPT_URL, "\(url)/\(letter)")
        // libcurl keeps a copy of texts; without one it reads or lists by itself.
        curl_easy_set_pointer(handle, CURLOPT_CUSTOMREQUEST, nil)
        if let command { curl_easy_set_text(handle, CURLOPT_CUSTOMREQUEST, command) }
        curl_easy_set_long(handle, CURLOPT_NOBODY, command == nil ? 0 : 1)
        curl_easy_set_pointer(handle, CURLOPT_WRITEDATA, Unmanaged.passUnretained(answer).toOpaque())
        let outcome = withExtendedLifetime(answer) { curl_easy_perform(handle) }
        guard outcome == CURLE_OK else { throw MailFailure.unreachable(String(cString: curl_easy_strerror(outcome))) }
        return answer.data
    }

    private func begin() -> UnsafeMutableRawPointer? {
        _ = MailConnection.started
        guard let handle = curl_easy_init() else { return nil }
        curl_easy_set_long(handle, CURLOPT_NOSIGNAL, 1)
        curl_easy_set_long(handle, CURLOPT_CONNECTTIMEOUT_MS, 30_000)
        curl_easy_set_long(handle, CURLOPT_TIMEOUT_MS, 120_000)
        curl_easy_set_text(handle, CURLOPT_USERNAME, user)
        curl_easy_set_text(handle, CURLOPT_PASSWORD, password)
        curl_easy_set_long(handle, CURLOPT_USE_SSL, requiresTLS ? Int(CURLUSESSL_ALL.rawValue) : Int(CURLUSESSL_TRY.rawValue))
        if let authorityFile { curl_easy_set_text(handle, CURLOPT_CAINFO, authorityFile) }
        let write: @convention(c) (UnsafeMutablePointer<CChar>?, Int, Int, UnsafeMutableRawPointer?) -> Int = {
            bytes, size, count, context in
            guard let bytes, let context else { return 0 }
            let answer = Unmanaged<Answer>.fromOpaque(context).takeUnretainedValue()
            answer.data.append(UnsafeRawBufferPointer(start: bytes, count: size * count).bindMemory(to: UInt8.self))
            return size * count
        }
        // curl takes its callbacks through the same setter as data: a C function's address, without a context.
        curl_easy_set_pointer(handle, CURLOPT_WRITEFUNCTION, unsafeBitCast(write, to: UnsafeMutableRawPointer.self))
        return handle
    }
}
