import Directory
import Foundation
import Kernel
import Postgres

/// Where a family's children eat on each day of the week that its page shows.
struct FamilyPlaces: Sendable {
    /// The school and class of one child on one day, with what decides his ration there.
    struct Seat: Sendable {
        let school: UUID
        let schoolClass: UUID?
        let eater: Eater
    }

    /// The day that is shown.
    private let day: Day
    /// The places by child and day; empty when nobody moves.
    private let places: [UUID: [Day: DiningPlace]]

    /// Every school at which one of the children eats in the week, if anybody moves.
    var schools: Set<UUID> { Set(places.values.flatMap(\.values).map(\.school)) }

    /// - Parameter children: These are the children who may move; the others are taken to stay in their present classes.
    init(of children: [UUID], around day: Day, in tx: borrowing Transaction) throws {
        self.day = day
        places = try DiningPlace.of(children, on: (0...6).map { day.monday + $0 }, in: tx)
    }

    /// Returns a child with his school and class of the day that is shown.
    func placing(_ child: ChildRecord, in tx: borrowing Transaction) throws -> ChildRecord {
        try places[child.id]?[day]?.record(of: child, on: day, in: tx) ?? child
    }

    /// Returns a child's seat on each day of the week on which he is at a school, with one look-up for each further place.
    ///
    /// - Parameters:
    ///   - child: This is the child as `placing` returns him.
    ///   - eater: This is the child on the day that is shown.
    func seats(of child: ChildRecord, _ eater: Eater, in tx: borrowing Transaction) throws -> [Day: Seat] {
        let own: [Day: DiningPlace] = places[child.id] ?? [:]
        var known: [DiningPlace?: Seat] = [own[day]: Seat(school: child.schoolID, schoolClass: child.classID, eater: eater)]
        var seats: [Day: Seat] = [:]
        for other in (0...6).map({ day.monday + $0 }) {
            let place: DiningPlace? = own[other]
            if known[place] == nil {
                let there: ChildRecord = try place?.record(of: child, on: other, in: tx) ?? child
                known[place] = try Seat(school: there.schoolID, schoolClass: there.classID, eater: Eater.of(there, on: other, in: tx))
            }
            guard let seat = known[place], !seat.eater.isAway else { continue }
            seats[other] = Seat(school: seat.school, schoolClass: seat.schoolClass, eater: seat.eater.otherDays[other] ?? seat.eater)
        }
        return seats
    }
}
