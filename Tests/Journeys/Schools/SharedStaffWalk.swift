import Directory
import Foundation
import HTTPTypes
import Kernel
import NIOCore
import Support
import Testing

@testable import Web

/// Opens every staff page and sends every form as somebody with the same roles at two schools.
/// Each must show or change exactly the school that it names.
struct SharedStaffWalk {
    private struct Seen {
        let status: Int
        let text: String
    }

    /// The pages that are the user's own, and so are about all his schools: his tests, what waits for him, and the table of them.
    private static let personal: [String] = ["/journal/quizzes", "/notifier/decisions", "/ledger/desk/schools"]

    let client: TestClient
    let schools: NeighbourSchools
    let kept: KeptRows
    let book: RouteBook
    /// How many pages have named their school in the header.
    private(set) var headed: Int = 0

    init(_ client: TestClient, _ schools: NeighbourSchools, _ kept: KeptRows, _ book: RouteBook) {
        (self.client, self.schools, self.kept, self.book) = (client, schools, kept, book)
    }

    /// - Parameter requests: what he sent while he worked at the first school alone.
    mutating func walk(_ requests: [EdgeRequest]) async throws {
        let (own, other) = (schools.own.world.school, schools.other.world.school)
        let ofSchools: [EdgeRequest] = requests.filter { subject(of: $0) != "oneself" }
        let open: [EdgeRequest] = ofSchools.filter { subject(of: $0) == "anySchool" && !$0.route.contains("{") }
        try await send(ofSchools, naming: own, hiding: NeighbourSchools.marks.other, sparing: schools.foreign)
        try await send(open, naming: other, hiding: NeighbourSchools.marks.own, sparing: schools.domestic)
        let before: Set<String> = try await kept.naming([own.text, other.text])
        for request in open where request.method != .get && !namesRecord(request) {
            let seen: Seen = try await send(request, naming: nil)
            #expect(seen.status != 500, "\(request.key) without a school")
            let changed: Set<String> = try await kept.naming([own.text, other.text]).symmetricDifference(before)
            try #require(changed.isEmpty, "\(request.key) names no school, and changes one")
        }
    }

    private mutating func send(_ requests: [EdgeRequest], naming school: UUID, hiding marks: [String], sparing ids: Set<String>)
        async throws
    {
        var rows: Set<String> = try await kept.naming(ids)
        let secrets: Set<String> = ids.subtracting([schools.own.world.school.text, schools.other.world.school.text])
        for request in requests {
            let said: String = "\(request.key) at the \(school == schools.own.world.school ? "first" : "second") school"
            let seen: Seen = try await send(request, naming: school)
            #expect(seen.status != 500 && !seen.text.contains("(school="), "\(said): \(seen.status)")
            guard request.method == .get else {
                guard seen.status < 400 else { continue }
                let now: Set<String> = try await kept.naming(ids)
                let differing: [String] = now.symmetricDifference(rows).sorted().prefix(2).map { String($0.prefix(300)) }
                #expect(differing.isEmpty, "\(said) changes the other one")
                rows = now
                continue
            }
            let hasHeader: Bool = seen.status == 200 && seen.text.contains("<header class=\"top\"")
            guard hasHeader, !Self.personal.contains(where: request.route.hasPrefix) else { continue }
            // Earlier walks have typed the other school's identifiers into texts, so only those in addresses count.
            let offers: [PageOffers.Offer] = PageOffers(seen.text, today: schools.own.today).offers
            let typed: Set<String> = Set(request.values.map(\.text))
            let leading: [String] = offers.map(\.address).filter {
                !secrets.intersection(KeptRows.identifiers(in: String($0.prefix { $0 != "?" }))).isSubset(of: typed)
            }
            #expect(leading.isEmpty, "\(said) leads to the other one")
            #expect(!marks.contains(where: seen.text.contains), "\(said) shows the other one")
            let isNamed: Bool = seen.text.contains("data-school=\"\(school.text)\"\n")
            #expect(isNamed, "\(said) does not name it")
            headed += 1
            for form in offers where form.isPost && form.address != "/identity/sign-out" {
                #expect(!KeptRows.identifiers(in: form.address).isEmpty, "\(said) has the form \(form.address), which names no school")
            }
        }
    }

    private func subject(of request: EdgeRequest) -> String {
        switch book.routes.first(where: { $0.method == request.method && $0.path == request.route })?.door {
        case .permitted(_, .anySchool): "anySchool"
        case .permitted(_, .oneself): "oneself"
        default: "record"
        }
    }

    /// Whether a form says by a class, a pupil or an account which school it means.
    private func namesRecord(_ request: EdgeRequest) -> Bool {
        request.values.contains { value in
            value.name != "school"
                && (!schools.domestic.isDisjoint(with: KeptRows.identifiers(in: value.name + value.text)) || value.text == "0000000000")
        }
    }

    private func send(_ request: EdgeRequest, naming school: UUID?) async throws -> Seen {
        var sent: EdgeRequest = request
        let isField: Bool = sent.values.contains { $0.place == .field && $0.name == "school" && !$0.text.isEmpty }
        sent.values.removeAll { $0.text.isEmpty && $0.place != .cell || $0.name == "school" && $0.place != .path }
        if let school { sent.values += [.init(.query, "school", school.text)] + (isField ? [.init(.field, "school", school.text)] : []) }
        var head: HTTPFields = schools.own.head(of: sent.reader)
        let body = try sent.body()
        head[.contentType] = body?.type
        let response = try await client.execute(uri: sent.address, method: sent.method, headers: head, body: body?.content)
        return Seen(status: response.status.code, text: String(buffer: response.body))
    }
}
