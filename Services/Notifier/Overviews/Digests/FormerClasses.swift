import Directory
import Foundation
import Kernel
import Postgres

/// The classes in which children spent the days of a week before they moved.
struct FormerClasses: Sendable {
    /// By child, oldest first. A day that he began in a class belongs to it.
    private(set) var places: [UUID: [Itinerary.Place]] = [:]
    /// By child, his first day in the present class, where he has been in another.
    private(set) var moves: [UUID: Day] = [:]

    /// Runs one statement, and a few more if somebody has moved.
    init(of children: [UUID], week: ClosedRange<Day>, in tx: borrowing Transaction) throws {
        var ended: [Day: [ClassStay]] = [:]
        for stay in try Directory.stays(ofPupils: children, in: tx) {
            guard let last = stay.until else { continue }
            moves[stay.personID] = last + 1
            if last + 1 >= week.lowerBound { ended[last, default: []].append(stay) }
        }
        guard !ended.isEmpty else { return }
        let begun: [(UUID, UUID, Day)] = try tx.rows(
            "select person_id, class_id, day from \(Directory.begunDays) b where person_id = any(\(ended.values.joined().map(\.personID)))",
            as: UUID.self, UUID.self, Day.self)
        for (last, stays) in ended.sorted(by: { $0.key < $1.key }) {
            let groups: [UUID: [UUID: String]] = try Directory.groups(beside: stays.map(\.personID), on: last, in: tx)
            for stay in stays {
                let morning: (UUID, UUID, Day) = (stay.personID, stay.classID, last + 1)
                let isBegun: Bool = begun.contains { $0 == morning }
                places[stay.personID, default: []].append(
                    Itinerary.Place(
                        kind: isBegun ? .begun : .last, schoolID: stay.schoolID, classID: stay.classID, from: stay.from,
                        until: isBegun ? last + 1 : last, groups: groups[stay.personID] ?? [:]))
            }
        }
    }

    var classes: [UUID] { places.values.joined().map(\.classID) }
    var groups: [UUID] { places.values.joined().flatMap { ($0.groups ?? [:]).keys } }

    /// Returns nil for a day in the present class.
    func place(of child: UUID, on day: Day) -> Itinerary.Place? { places[child]?.first { $0.includes(day) } }
}
