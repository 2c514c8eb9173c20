import Events
import Foundation

private let nobody = UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0))

/// A service announces its version, the states that it can send, and the services that it waits for.
struct PeerAnnounced: Event {
    static let name = "messaging.peer.announced.v1"
    let peer: Peer
    /// The sender has just started or was restored, and wants the others' announcements in return.
    let wantsAnswer: Bool
    /// The sender's recent ``LostWrites``; nil from a release that does not record them.
    var losses: [LostWrites.Announced]?
    /// The readers of the sender's ``OpenLists``; nil from a release that has no such list.
    var readers: [OpenLists.Reader]?
    /// The same id for all announcements, so that they leave the outbox in order.
    var aggregate: UUID { nobody }
    static var example: PeerAnnounced {
        PeerAnnounced(peer: Peer(service: "ledger", version: "0.4.0", revisions: [:], waitsFor: []), wantsAnswer: false)
    }
}

/// A consumer asks an owner for one page of states.
struct StatesRequested: Event {
    static let name = "messaging.states.requested.v1"
    let requestID: UUID
    let queue: String
    let state: String
    /// The run's id; it and `after` are taken from the previous answer, and are nil for the first page.
    let run: UUID?
    let after: UUID?
    var aggregate: UUID { requestID }
    static var example: StatesRequested {
        StatesRequested(requestID: nobody, queue: "ledger.directory", state: PupilChanged.name, run: nil, after: nil)
    }
}

/// The marker that follows a page of states into the queue that requested it.
struct StatesSent: Event {
    static let name = "messaging.states.sent.v1"
    let requestID: UUID
    let run: UUID
    let count: Int
    /// The next page begins after this aggregate; nil after the last page.
    let continuesAfter: UUID?
    var aggregate: UUID { run }
    static var example: StatesSent { StatesSent(requestID: nobody, run: nobody, count: 0, continuesAfter: nil) }
}
