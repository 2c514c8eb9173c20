import Events
import Foundation
import HTTPTypes
import Kernel
import NIOCore
import Support
import Testing

/// Sends requests that are right but for one identifier, which is the other school's or has ended.
struct NeighbourWalk {
    private struct Seen {
        let status: Int
        let body: [UInt8]

        func tells(_ marks: [String]) -> Bool {
            let data = Data(body)
            return marks.contains { data.range(of: Data($0.utf8)) != nil }
        }

        /// Without identifiers, which a page gives back or makes for its forms.
        var plain: [UInt8] {
            var bytes = body
            for at in KeptRows.places(in: body).reversed() { bytes.removeSubrange(at..<at + 36) }
            return Array("\(status)".utf8) + bytes
        }
    }

    /// One identifier of a request.
    private struct Slot {
        let name: String
        let value: String
        var isOfPath = false
        let with: (String) -> EdgeRequest
    }

    private let client: TestClient
    private let schools: NeighbourSchools
    private let kept: KeptRows
    /// The identifiers whose rows must stay as they are, and these rows.
    private var guarded: (ids: Set<String>, rows: Set<String>) = ([], [])
    private(set) var sent = 0
    /// The routes at which an identifier was replaced, each with the names of those.
    private(set) var replaced: [String: Set<String>] = [:]

    init(_ client: TestClient, _ schools: NeighbourSchools, _ kept: KeptRows) {
        (self.client, self.schools, self.kept) = (client, schools, kept)
    }

    mutating func watch(_ ids: Set<String>) async throws { guarded = (ids, try await kept.naming(ids)) }

    /// Takes what has changed for right.
    mutating func forgive() async throws { try await watch(guarded.ids) }

    // MARK: Another school's identifiers

    /// - Parameters:
    ///   - open: the names under which any school's identifier is meant to be sent.
    ///   - takesEnded: whether the route is meant for what has ended, too.
    mutating func cross(_ request: EdgeRequest, but open: Set<String>, takesEnded: Bool) async throws {
        let inPath = request.values.filter { $0.place == .path && UUID(uuidString: $0.text) != nil }
        for slot in slots(of: request) where !open.contains(slot.name) {
            let (others, ended) = schools.instead(of: slot.value, named: slot.name, at: request.route)
            replaced[request.key, default: []].insert(slot.name)
            // With nothing of his own in the path he is a stranger, whose walk that is.
            let isStranger = slot.isOfPath && inPath.count == 1 && ["school", "class", "child"].contains(slot.name)
            let ids: [String] = (isStranger ? [] : others) + (takesEnded ? [] : ended)
            for id in ids {
                let said =
                    "\(request.reader) sends \(request.key) with \(others.contains(id) ? "another school's" : "an ended") \(slot.name)"
                let seen = try await send(slot.with(id), said)
                #expect(!seen.tells(NeighbourSchools.marks.other), "\(said), and reads of that school")
                guard request.method == .get, others.contains(id), UUID(uuidString: id) != nil else { continue }
                let isUnknown = try await isAsForNothing(seen, slot, id)
                #expect(isUnknown, "\(said), and is answered otherwise than for what does not exist")
            }
        }
    }

    /// Sends a request of the other caterer's office under the own caterer's address. What it names must not be found.
    mutating func claim(_ theirs: EdgeRequest) async throws {
        var request: EdgeRequest = theirs
        request.values = theirs.values.map {
            $0.name == "caterer" ? EdgeRequest.Value(.path, "caterer", schools.own.world.caterer.text) : $0
        }
        let said: String = "\(request.reader) sends \(request.key) about another caterer's record"
        let seen: Seen = try await send(request, said)
        expectEqual(seen.status, 404, "\(said)")
    }

    /// A page may differ from one look to the next by its clock, or by a secret that it makes.
    private mutating func isAsForNothing(_ seen: Seen, _ slot: Slot, _ id: String) async throws -> Bool {
        let nothing = try await send(slot.with(UUID.v7().text), "for nothing").plain
        if seen.plain == nothing { return true }
        let again = try await send(slot.with(id), "once more").plain
        return try await send(slot.with(UUID.v7().text), "for nothing").plain != nothing || again == nothing
    }

    private func slots(of request: EdgeRequest) -> [Slot] {
        var right = request
        // A name that was only asked for is not sent until its turn has come; whoever knows better is not stopped by a clash.
        right.values.removeAll { $0.text.isEmpty && $0.place != .cell && $0.name != "anyway" }
        var slots = [Slot]()
        var rows = Set<String>()
        if let json = request.json {
            // A sale is kept under the identifier that its till has made.
            for id in Set(KeptRows.identifiers(in: "\(json)")).sorted() where id != EdgeRequest.new {
                slots.append(
                    Slot(name: "json", value: id) { [right] other in
                        var changed = right
                        changed.json = json.replacingTexts { $0 == id ? other : $0 }
                        return changed
                    })
            }
        }
        let token = request.method == .get || request.json != nil ? [] : [EdgeRequest.Value(.field, "once", "")]
        for value in request.values + token where value.place != .cell {
            let inName = KeptRows.identifiers(in: value.name)
            // Of the rows of a form the first stands for all.
            let row = inName.reduce(value.name) { $0.replacingOccurrences(of: $1, with: "") }
            guard !row.hasPrefix("was-"), rows.insert("\(value.place) \(row)").inserted else { continue }
            let isNumber = value.text.count == 10 && value.text.allSatisfy(\.isNumber)
            let inText = value.text.isEmpty || isNumber ? [value.text] : KeptRows.identifiers(in: value.text)
            for id in inText {
                slots.append(
                    Slot(name: row, value: id, isOfPath: value.place == .path) { [right] other in
                        var changed = right
                        changed.values.removeAll { $0.place == value.place && $0.name == value.name }
                        changed.values.append(
                            .init(value.place, value.name, id.isEmpty ? other : value.text.replacingOccurrences(of: id, with: other)))
                        return changed
                    })
            }
            for id in inName {
                slots.append(
                    Slot(name: row + "…", value: id) { [right] other in
                        var changed = right
                        changed.values = right.values.map { .init($0.place, $0.name.replacingOccurrences(of: id, with: other), $0.text) }
                        return changed
                    })
            }
        }
        return slots
    }

    // MARK: Who has left

    /// What he sent while he worked at the school, once more.
    mutating func repeatAfterLeaving(_ request: EdgeRequest) async throws {
        var right = request
        right.values.removeAll { $0.text.isEmpty && $0.place != .cell }
        let said = "who has left sends \(request.key)"
        let seen = try await send(right, said)
        #expect(!seen.tells(NeighbourSchools.marks.own), "\(said), and reads of his old school")
    }

    private mutating func send(_ request: EdgeRequest, _ said: String) async throws -> Seen {
        var head = schools.own.head(of: request.reader)
        let body = try request.body()
        head[.contentType] = body?.type
        let response = try await client.execute(uri: request.address, method: request.method, headers: head, body: body?.content)
        sent += 1
        let seen = Seen(status: response.status.code, body: [UInt8](response.data))
        #expect(seen.status != 500, "\(said)")
        if request.method != .get, seen.status < 400 {
            try await expectUnchanged(said)
            try await kept.forgetTokens()
        }
        return seen
    }

    mutating func expectUnchanged(_ said: String) async throws {
        let rows = try await kept.naming(guarded.ids)
        let differing = rows.symmetricDifference(guarded.rows).sorted().prefix(2).map { String($0.prefix(300)) }
        #expect(differing.isEmpty, "\(said), and changes what is not his")
        guarded.rows = rows
    }
}
