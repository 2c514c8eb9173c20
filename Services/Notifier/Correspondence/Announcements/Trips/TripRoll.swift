import Directory
import Foundation
import Kernel
import Postgres

/// The pupils of a trip whom a member of staff may see, by class and name, with their answers and payments.
struct TripRoll: Sendable {
    struct Pupil: Sendable {
        let record: ChildRecord
        /// With the class, where the trip has several.
        let name: String
        let consent: TripConsent
        let payment: TripPayment?
        let contacts: [String]
    }

    let trip: Trip
    let staff: TripStaff
    let pupils: [Pupil]
    /// Those who answered.
    let people: [UUID: PersonRecord]
    let unreached: UnreachedPupils

    init(of trip: Trip, for staff: TripStaff, at now: Date, in tx: borrowing Transaction) throws {
        let consents: [UUID: TripConsent] = try TripConsent.all(of: trip, shownAt: now, in: tx)
        let payments: [UUID: TripPayment] = try TripPayment.all(of: trip.id, in: tx)
        let contacts: [UUID: [String]] = try TripContact.all(of: trip, in: tx)
        let asked: [ChildRecord] = try trip.announcement.children(on: trip.zone.day(of: now), in: tx)
        // Whoever went stays on the list after he has left the class.
        let went: [UUID] = trip.hasBegun(at: now) ? consents.filter { $0.value.standing == .agreed }.map(\.key) : []
        let ids: Set<UUID> = Set(asked.filter(trip.asks(about:)).map(\.id) + went)
        let children: [ChildRecord] = try Directory.childrenBySurname(ids.sorted(), in: tx).filter(staff.keeps)
        let classes: [ClassName] = children.compactMap(\.className).withoutRepeats.sorted()
        let ordered: [ChildRecord] =
            classes.flatMap { name in children.filter { $0.className == name } }
            + children.filter { $0.className == nil }
        self.trip = trip
        self.staff = staff
        unreached = try UnreachedPupils(of: trip.question, at: now, in: tx)
        pupils = ordered.map { child in
            let home: String? = classes.count > 1 && trip.asks(about: child) ? child.className?.text : nil
            return Pupil(
                record: child, name: [child.listedName, home].compactMap(\.self).joined(separator: ", "),
                consent: consents[child.id] ?? TripConsent(), payment: payments[child.id],
                contacts: contacts[child.id] ?? [])
        }
        people = try Directory.people(consents.values.flatMap(\.voices).map(\.answeredBy).withoutRepeats, in: tx)
    }

    func pupils(_ standing: TripConsent.Standing) -> [Pupil] { pupils.filter { $0.consent.standing == standing } }
}
