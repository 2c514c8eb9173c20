import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the guard's forms for visitors: registering one, and letting one in or out.
struct VisitorDeskForm {
    static let inputs = VisitorInputs()
    static let pass = Input.lookup(
        "pass", .tr("Number of the pass or name"),
        hint: .tr("Hold the picture on the pass to the reader, or type. Who is inside goes out by it."))

    let database: Database
    let outbox: Outbox

    private func admit(_ visitor: UUID, _ visit: Visit) -> AdmitVisitor {
        AdmitVisitor(visitor: visitor, gateGuard: visit.viewer.personID, today: visit.today, now: visit.now, outbox: outbox)
    }

    /// Registers an unannounced visitor and lets them in at once; the host is notified.
    func write(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let reader = try await visit.formReader()
        let id = UUID.v7(at: visit.now)
        let admit = admit(id, visit)
        let outcome = try await database.transaction { tx -> AdmitVisitor.Outcome in
            let facts = try Self.inputs.facts(in: reader, own: nil, among: Hosts(at: school, in: tx))
            try AnnounceVisitor(school: school, facts: facts, by: admit.gateGuard).run(id, at: admit.now, in: tx)
            return try admit.letIn(in: tx)
        }
        return await there(school, id, outcome)
    }

    /// Lets a visitor in or out by a scanned pass or a typed name.
    func touch(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let typed = try await visit.formReader().read(Self.pass)
        let today = visit.today
        let nobody = FieldErrors(Self.pass, visit.tr("Nobody with this number or name is expected today."))
        let several = FieldErrors(Self.pass, visit.tr("Several people are called so: write surname and name."))
        let visitors = try await database.read { try Visitor.all(at: school, on: today, in: $0) }
        let meant = Self.find(typed, among: visitors)
        guard let visitor = meant.first else { throw nobody }
        guard meant.count == 1 else { throw several }
        let admit = admit(visitor.id, visit)
        let outcome = try await database.transaction { try admit.touch(in: $0) }
        return await there(school, visitor.id, outcome)
    }

    static func find(_ typed: String, among visitors: [Visitor]) -> [Visitor] {
        let digits = typed.groupedDigits
        if let one = visitors.first(where: { $0.number == digits }) { return [one] }
        let words = typed.foldedWords
        guard !words.isEmpty else { return [] }
        return visitors.filter { visitor in
            let parts = visitor.facts.name.foldedWords
            return words.allSatisfy { word in parts.contains { $0.hasPrefix(word) } }
        }
    }

    func letIn(_ visit: Visit) async throws -> Answer { try await act(visit) { try $0.letIn(in: $1) } }

    func letOut(_ visit: Visit) async throws -> Answer { try await act(visit) { try $0.letOut(in: $1) } }

    private func act(
        _ visit: Visit, _ act: @escaping @Sendable (AdmitVisitor, borrowing Transaction) throws -> AdmitVisitor.Outcome
    ) async throws -> Answer {
        let id = try visit.uuid("visitor")
        let admit = admit(id, visit)
        let (school, outcome) = try await database.transaction { tx -> (UUID, AdmitVisitor.Outcome) in
            guard let school = try Visitor.school(of: id, in: tx) else { throw Problem.notFound }
            return (school, try act(admit, tx))
        }
        return await there(school, id, outcome)
    }

    private func there(_ school: UUID, _ visitor: UUID, _ outcome: AdmitVisitor.Outcome) async -> Answer {
        // The list of who is inside has him too.
        await GateNews.tell(school, database)
        return .seeOther(
            Routes.address("/access/schools/{school}/visitors", school, query: ["done": outcome.rawValue, "visitor": visitor]))
    }
}
