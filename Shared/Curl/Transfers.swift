import CCurl
import Foundation
import Synchronization

/// Runs libcurl's transfers, all on one thread of their own, which waits for all their sockets at once.
final class Transfers: Sendable {
    static let shared = Transfers()

    private typealias Waiter = CheckedContinuation<CURLcode, any Error>

    /// The started and cancelled transfers that the thread has not picked up yet.
    private struct News {
        var begun: [(transfer: Transfer, waiter: Waiter)] = []
        var givenUp: [Transfer] = []
    }

    private let news = Mutex(News())
    // Waking it is allowed to anybody; all else is done by the thread.
    nonisolated(unsafe) private let multi: UnsafeMutableRawPointer

    private init() {
        guard let multi = curl_multi_init() else { fatalError("libcurl could not be started") }
        self.multi = multi
        let thread = Thread { [self] in serve() }
        thread.name = "curl"
        thread.start()
    }

    /// Returns when the transfer is over, with its outcome.
    ///
    /// - Throws: `CancellationError`, at once when the task is cancelled.
    func perform(_ transfer: Transfer) async throws -> CURLcode {
        try await withTaskCancellationHandler {
            try await withCheckedThrowingContinuation { waiter in
                tell { $0.begun.append((transfer, waiter)) }
                // Cancelled before it was begun: then there was nothing to give up.
                if Task.isCancelled { tell { $0.givenUp.append(transfer) } }
            }
        } onCancel: {
            tell { $0.givenUp.append(transfer) }
        }
    }

    private func tell(_ change: (inout News) -> Void) {
        news.withLock { change(&$0) }
        curl_multi_wakeup(multi)
    }

    // MARK: The thread

    private func serve() {
        var running: [UnsafeMutableRawPointer: (transfer: Transfer, waiter: Waiter)] = [:]
        func end(_ handle: UnsafeMutableRawPointer, _ result: Result<CURLcode, any Error>) {
            guard let ended = running.removeValue(forKey: handle) else { return }
            curl_multi_remove_handle(multi, handle)
            ended.waiter.resume(with: result)
        }
        while true {
            let heard = news.withLock { news in
                defer { news = News() }
                return news
            }
            for begun in heard.begun {
                running[begun.transfer.handle] = begun
                curl_multi_add_handle(multi, begun.transfer.handle)
            }
            for transfer in heard.givenUp { end(transfer.handle, .failure(CancellationError())) }
            var count: Int32 = 0
            curl_multi_perform(multi, &count)
            while let message = curl_multi_info_read(multi, &count) {
                guard message.pointee.msg == CURLMSG_DONE, let handle = message.pointee.easy_handle else { continue }
                end(handle, .success(message.pointee.data.result))
            }
            // It comes back earlier for a socket, for a time that is over and for whoever tells something.
            curl_multi_poll(multi, nil, 0, 60_000, nil)
        }
    }
}
