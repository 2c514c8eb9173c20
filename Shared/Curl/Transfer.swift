import CCurl
import Foundation

/// A libcurl handle, with everything that must live as long as it does.
// Made by whoever asks, lent to the thread of `Transfers` and given back at the end: never touched by two at once.
final class Transfer: @unchecked Sendable {
    let handle: UnsafeMutableRawPointer
    private var lists: [UnsafeMutablePointer<curl_slist>] = []
    private var gatherings: [Gathering] = []
    /// libcurl writes here what went wrong.
    private let reason: UnsafeMutablePointer<CChar>

    /// Whether libcurl's global initialization succeeded; it runs once, before any handle is made.
    private static let isStarted: Bool = curl_global_init(Int(CURL_GLOBAL_DEFAULT)) == CURLE_OK

    init() throws(HTTPFailure) {
        guard Self.isStarted, let handle = curl_easy_init() else { throw .noAnswer("libcurl could not be started") }
        self.handle = handle
        reason = .allocate(capacity: Int(CURL_ERROR_SIZE))
        reason.initialize(repeating: 0, count: Int(CURL_ERROR_SIZE))
        curl_easy_set_pointer(handle, CURLOPT_ERRORBUFFER, reason)
        set(CURLOPT_NOSIGNAL, 1)
        // Who gives up does not wait for the system to look up a name: its thread ends by itself.
        set(CURLOPT_QUICK_EXIT, 1)
    }

    deinit {
        curl_easy_cleanup(handle)
        for list in lists { curl_slist_free_all(list) }
        reason.deallocate()
    }

    func set(_ option: CURLoption, _ value: Int) { curl_easy_set_long(handle, option, value) }
    func set(_ option: CURLoption, _ value: String) { curl_easy_set_text(handle, option, value) }

    func set(_ option: CURLoption, _ values: [String]) {
        guard let list = values.reduce(nil, { curl_slist_append($0, $1) }) else { return }
        lists.append(list)
        curl_easy_set_pointer(handle, option, list)
    }

    /// Sets the request's body.
    func send(_ body: Data) {
        set(CURLOPT_POSTFIELDSIZE, body.count)
        // A byte more than is sent, because no address at all would mean no body; libcurl copies it.
        (body + [0]).withUnsafeBytes {
            _ = curl_easy_set_pointer(handle, CURLOPT_COPYPOSTFIELDS, UnsafeMutableRawPointer(mutating: $0.baseAddress))
        }
    }

    /// Collects received bytes up to a size; more ends the transfer with `CURLE_WRITE_ERROR`.
    @discardableResult
    func gather(_ function: CURLoption, _ context: CURLoption, upTo most: Int) -> Gathering {
        let gathering = Gathering(most: most)
        gatherings.append(gathering)
        let take: @convention(c) (UnsafeMutablePointer<CChar>?, Int, Int, UnsafeMutableRawPointer?) -> Int = {
            bytes, size, count, context in
            guard let bytes, let context else { return 0 }
            let piece = UnsafeRawBufferPointer(start: bytes, count: size * count)
            return Unmanaged<Gathering>.fromOpaque(context).takeUnretainedValue().take(piece) ? piece.count : 0
        }
        // libcurl takes a function through the same setter as data: by its address.
        curl_easy_set_pointer(handle, function, unsafeBitCast(take, to: UnsafeMutableRawPointer.self))
        curl_easy_set_pointer(handle, context, Unmanaged.passUnretained(gathering).toOpaque())
        return gathering
    }

    /// Returns libcurl's message for a failed transfer.
    func reason(_ outcome: CURLcode) -> String {
        let text = String(cString: reason)
        return text.isEmpty ? String(cString: curl_easy_strerror(outcome)) : text
    }
}

/// A buffer of received bytes with a maximum size.
final class Gathering {
    private(set) var bytes = Data()
    private let most: Int

    init(most: Int) { self.most = most }

    fileprivate func take(_ piece: UnsafeRawBufferPointer) -> Bool {
        guard bytes.count + piece.count <= most else { return false }
        bytes.append(contentsOf: piece)
        return true
    }
}
