import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The guard writes down a passage of somebody without a card.
struct ByHandForm {
    struct Fields: Inputs {
        let person = Input.identifier("person")
        let way = Input.choice("way", of: [Direction.entered, .left])
        /// The time of the passage; now if left empty.
        let at = Input.time("at", .tr("At what time"), hint: .tr("Only when you write it down later."))
            .checked(.tr("Write a time that has passed today.")) { time, visit in visit.zone.date(visit.today, time) <= visit.now }
            .optional
        let building: Input<UUID?> = Input.identifier("building", .tr("Building")).optional
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    func write(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let reader = try await visit.formReader()
        let now = visit.now
        let today = visit.today
        let outbox = outbox
        // All four are the page's own: nobody types them.
        let inputs: Fields = Self.inputs
        guard let (person, way, earlier, chosen) = try? reader.read(inputs.person, inputs.way, inputs.at, inputs.building) else {
            throw Problem.badRequest
        }
        let time = earlier.map { visit.zone.date(visit.today, $0) } ?? now
        let place: String = visit.tr("the guard's desk, written down by hand")
        let outcome = try await database.transaction { tx -> EnterByHand.Outcome in
            // Whoever has left with books is a reader of the library still, and has no business behind the gate.
            guard let known = try Reader.reader(person, at: school, on: today, in: tx), !known.hasLeft else { throw Problem.notFound }
            guard let record = try Directory.school(school, in: tx), chosen.map(record.hasBuilding) ?? true else { throw Problem.notFound }
            let building: UUID = try chosen ?? Self.building(of: person, going: way, at: record, now: now, in: tx)
            let entry = EnterByHand(person: person, school: school, direction: way, place: place, building: building)
            return try entry.run(at: time, writtenAt: now, in: tx, outbox: outbox)
        }
        await GateNews.tell(school, database)
        return .seeOther(
            Routes.address(
                "/access/schools/{school}/by-hand", school, query: ["done": outcome.rawValue, "person": person, "building": chosen]))
    }

    /// Returns the building of a passage for which the guard has chosen none: the one that a person leaves, or else his class's.
    private static func building(
        of person: UUID, going way: Direction, at school: SchoolRecord, now: Date, in tx: borrowing Transaction
    ) throws -> UUID {
        guard !school.buildings.isEmpty else { return school.id }
        if way == .left, let entered = try Presence.buildings(at: school, among: [person], now: now, in: tx)[person] { return entered }
        return school.buildingID(of: try Directory.attending(school.id, among: [person], on: school.zone.day(of: now), in: tx).first)
    }

    func add(to book: inout RouteBook) {
        let form = self
        let database = database
        let school = RouteSubject.school(parameter: "school")
        let path = "/access/schools/{school}/by-hand"
        book.page(path, .watchGate, about: school, inputs: ByHandPage.query) { try await ByHandPage(for: $0, database) }
        book.post(path, .watchGate, about: school, inputs: Self.inputs) { try await form.write($0) }
    }
}
