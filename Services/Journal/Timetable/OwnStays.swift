import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Every stay of one pupil in a group, read once for both his lessons (`OwnGroups`) and his clubs (`OwnClubs`).
struct OwnStays: Sendable {
    private struct Stay: Sendable {
        let member: GroupPeople.Learner
        let schoolID: UUID
        let isClub: Bool
        let isClosed: Bool
        let isIndividual: Bool
    }

    /// The pupil's memberships, sorted by the groups' titles.
    private let stays: [Stay]

    init(of pupil: UUID, in transaction: borrowing Transaction) throws {
        stays = try transaction.records(Self.query(of: pupil)) { row in
            try Stay(
                member: GroupPeople.Learner(row: row), schoolID: row["school_id"],
                isClub: GroupKind(rawValue: row["kind"]).map(ClubLessons.kinds.contains) ?? false, isClosed: row["ended"],
                isIndividual: row["purpose", as: String?.self] == GroupPurpose.individual.rawValue)
        }
    }

    static func query(of pupil: UUID) -> SQL {
        """
        select m.group_id, m.person_id, m.from_on, g.school_id, g.kind, g.ended, g.purpose,
            case when g.kind = any(\(ClubLessons.kinds.map(\.rawValue)))
                then \(Directory.lastDayInGroup) else m.until_on end as until_on
        from study_group_member m join study_group g on g.id = m.group_id where m.person_id = \(pupil) order by g.title, g.id
        """
    }

    var groups: OwnGroups { OwnGroups(stays.map(\.member)) }

    /// Whether he is in an open club, course or programme on a day.
    func hasClubs(on day: Day) -> Bool { stays.contains { $0.isClub && !$0.isClosed && !$0.isIndividual && $0.member.isThere(on: day) } }

    /// The schools and organisations that his clubs of some days belong to.
    func schoolsOfClubs(from: Day, to: Day) -> Set<UUID> { Set(inClubs(from: from, to: to).map(\.schoolID)) }

    /// - Parameter snapshots: at least those of ``schoolsOfClubs(from:to:)``.
    func clubs(from: Day, to: Day, _ snapshots: [UUID: TimetableSnapshot]) -> OwnClubs {
        let stays = inClubs(from: from, to: to)
        let places = stays.compactMap { stay in snapshots[stay.schoolID].map { (group: stay.member.groupID, timetable: $0.clubs) } }
        return OwnClubs(timetable: ClubTimetable(picking: places), stays: stays.map(\.member))
    }

    private func inClubs(from: Day, to: Day) -> [Stay] {
        stays.filter { $0.isClub && $0.member.days.overlaps(DayRange(from: from, until: to)) }
    }
}
