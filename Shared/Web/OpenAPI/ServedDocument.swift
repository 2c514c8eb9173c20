import Foundation
import Synchronization

/// A service's OpenAPI document, written when the first program asks for it: that costs more than all the rest of a start.
final class ServedDocument: Sendable {
    private let write: @Sendable () -> OpenAPIDocument
    private let written = Mutex<Data?>(nil)

    init(_ write: @escaping @Sendable () -> OpenAPIDocument) { self.write = write }

    var json: Data {
        written.withLock { written in
            let json = written ?? write().json
            written = json
            return json
        }
    }
}
