import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A trip that a child goes on, or the meetings that his family has booked at a parents' evening (PO-1, PO-5).
struct Outing: Sendable, Codable, Equatable {
    enum Kind: String, Sendable, Codable { case trip, meetings }

    let kind: Kind
    /// The identifier of its announcement.
    let id: UUID
    let title: String
    /// Where a trip goes.
    let destination: String?
    /// The adults whose rights to the child end before its day.
    private let closedTo: [UUID]
    /// In seconds since 1970.
    private let since: TimeInterval
    private let until: TimeInterval

    /// How long before a trip its pupils may go out, as Journal allows.
    private static let gathering: TimeInterval = 15 * 60

    var begins: Date { Date(timeIntervalSince1970: since) }
    var ends: Date { Date(timeIntervalSince1970: until) }

    var address: String {
        kind == .trip
            ? Routes.address("/notifier/trips/{trip}", id) : Routes.address("/notifier/evenings/{evening}", id)
    }

    func touches(_ day: Day, in zone: SchoolZone) -> Bool { zone.day(of: begins) <= day && day <= zone.day(of: ends) }

    func hasBegun(at now: Date) -> Bool { begins - Self.gathering <= now }

    func isOpen(to reader: UUID?) -> Bool { !closedTo.contains { $0 == reader } }

    /// The adults whose rights to a child end before a day.
    static func adults(of child: SQL, leavingBefore day: SQL) -> SQL {
        "array(select g.guardian_id from \(Directory.childrenOfGuardians) g where g.child_id = \(child) and g.until_on < \(day))"
    }

    /// The rows of `PublishedDays` that tell the outings of these children on some days.
    static func rows(of children: [UUID], on days: ClosedRange<Day>) -> SQL {
        """
        select 'outing', p.child_id, t.from_on, jsonb_build_object(
            'kind', 'trip', 'id', a.id, 'title', a.title, 'destination', t.destination,
            'closedTo', \(adults(of: "p.child_id", leavingBefore: "t.from_on")), 'since', extract(epoch from t.begins_at),
            'until', extract(epoch from t.begins_at + ((t.until_on + t.returns_at) - (t.from_on + t.leaves_at))))
        from trip_place p join trip t on t.announcement_id = p.trip_id join announcement a on a.id = p.trip_id
        where p.child_id = any(\(children)) and p.goes and a.withdrawn_at is null
            and t.until_on >= \(days.lowerBound) and t.from_on <= \(days.upperBound)
        union all
        select 'outing', m.child_id, e.day, jsonb_build_object(
            'kind', 'meetings', 'id', a.id, 'title', a.title, 'closedTo', \(adults(of: "m.child_id", leavingBefore: "e.day")),
            'since', extract(epoch from min(m.starts_at)), 'until', extract(epoch from max(m.ends_at)))
        from evening_meeting m join evening e on e.id = m.evening_id join announcement a on a.id = e.id
        where m.child_id = any(\(children)) and m.held_until is null and a.withdrawn_at is null
            and e.day between \(days.lowerBound) and \(days.upperBound) and \(Invitation.suspension) is null
        group by m.child_id, e.day, a.id
        """
    }
}

extension [Outing] {
    /// Those that a reader is told of: trips with the diary, meetings as a legal guardian, and none that is over.
    ///
    /// - Parameter reader: the adult who reads, to whom nothing after his last day of rights is told.
    func told(to sharing: Sharing, reader: UUID?, isRepresentative: Bool, at now: Date) -> [Outing] {
        filter { $0.ends > now && $0.isOpen(to: reader) && ($0.kind == .trip ? sharing.diary : isRepresentative) }.sorted {
            $0.begins < $1.begins
        }
    }
}

extension Words {
    /// «Пятница, 20 ноября, 9:00–14:00 — В мире звёзд (Планетарий)».
    func line(_ outing: Outing) -> String {
        let day: Day = zone.day(of: outing.begins)
        guard day == zone.day(of: outing.ends) else { return lineOfDay(outing) }
        return "\(format.longDate(day)), \(lineOfDay(outing))"
    }

    /// The same below a heading that names the day.
    func lineOfDay(_ outing: Outing) -> String {
        let hours: String =
            zone.day(of: outing.begins) == zone.day(of: outing.ends)
            ? "\(format.time(outing.begins))–\(format.time(outing.ends))"
            : "\(moment(outing.begins)) – \(moment(outing.ends))"
        let place: String? = outing.kind == .trip ? outing.destination : tr("your booking")
        return "\(hours) — \(outing.title)" + (place.map { " (\($0))" } ?? "")
    }
}
