import Directory
import Foundation
import Postgres

/// Resolves the place IDs of some audiences into groups, single pupils and schools.
struct AudiencePlaces: Sendable {
    /// The places that are groups, including whole classes.
    let groups: [UUID: GroupRecord]
    /// Pupils whose own parents are an audience.
    let children: [UUID: ChildRecord]
    let schools: Set<UUID>

    /// The kinds of people whose place is always a school, and so needs no lookup.
    private static let ofSchools: Set<Audience.People> = [.administration, .specialists, .colleagues]

    /// - Parameter pupil: who is known to be a pupil, so that he is not looked for among groups.
    init(of audiences: Set<Audience>, pupil: UUID? = nil, in tx: borrowing Transaction) throws {
        let known = Set(audiences.filter { Self.ofSchools.contains($0.people) }.map(\.place))
        let asked = Set(audiences.filter { !Self.ofSchools.contains($0.people) }.map(\.place)).sorted()
        let groups = try Directory.groups(asked.filter { $0 != pupil }, in: tx)
        let children = Dictionary(try Directory.children(asked.filter { groups[$0] == nil }, in: tx).map { ($0.id, $0) }) { $1 }
        let others = asked.filter { groups[$0] == nil && children[$0] == nil }
        (self.groups, self.children) = (groups, children)
        schools = known.union(try Directory.schools(others, in: tx).map(\.id))
    }

    /// Returns the school of an audience; nil if its place no longer exists.
    func school(of audience: Audience) -> UUID? {
        let place = audience.place
        return groups[place]?.schoolID ?? children[place]?.schoolID ?? (schools.contains(place) ? place : nil)
    }
}
