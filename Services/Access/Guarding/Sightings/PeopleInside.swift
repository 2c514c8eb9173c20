import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Who counts as being at a school now, by its gates and by the sightings. Nobody in doubt is among them.
struct PeopleInside: Sendable {
    /// When each of them entered, or was last seen.
    private(set) var since: [UUID: Date]
    /// The sighting of each whom the gates do not have inside.
    private(set) var sightings: [UUID: PresenceRecord] = [:]
    /// Those whose entry has no known time.
    let untimed: Set<UUID>

    init(at school: UUID, on day: Day, now: Date, in tx: borrowing Transaction) throws {
        let entries = try Presence.entries(school: school, on: day, in: tx)
        since = entries.reduce(into: [:]) { $0[$1.person] = $1.since }
        untimed = Set(entries.filter(\.isTimeUnknown).map(\.person))
        guard let record = try Directory.school(school, in: tx) else { return }
        let seen: [SeenPerson] = try SeenPerson.all(at: record, on: day, onlyNews: true, in: tx)
        var gated: Set<UUID> = [school]
        if !seen.isEmpty, !record.buildings.isEmpty {
            gated = Set(try Device.gates(of: school, in: tx).map { record.buildingID(named: $0.buildingID) })
        }
        let second: Int = record.zone.second(of: now)
        for person in seen {
            let own: UUID? = person.classID.map { record.buildingID(ofClass: $0) }
            let isEntered: Bool = since[person.id] != nil && sightings[person.id] == nil
            let facts: Sightings? = isEntered ? nil : own.map { person.sightings(in: $0, of: record, isWatched: gated.contains($0)) }
            switch (facts ?? person.sightings).state(at: second) {
            case .inside(let evidence) where !isEntered && evidence.kind != .entry:
                since[person.id] = record.zone.start(of: day) + TimeInterval(evidence.second)
                sightings[person.id] = evidence
            // A teacher whose last child has gone is still inside by her own entry.
            case .left(let end) where isEntered && end.kind == .pickup && person.classID != nil: since[person.id] = nil
            default: break
            }
        }
    }

    /// Returns «в школе с 8:09», or what has seen the person; nil if he is not inside.
    func state(of person: UUID, for visit: Visit) -> String? {
        if let sighting = sightings[person] { return sighting.words(for: visit) }
        return since[person].map {
            untimed.contains(person) ? visit.tr("at school, time of entry unknown") : visit.tr("at school since %@", visit.format.time($0))
        }
    }
}
