import Events
import Foundation
import Kernel
import Postgres

/// An order line or an accepted transfer that waits for its day.
///
/// Whoever adds, redates or ends one raises the pupil's version and publishes him.
struct OrderedMove: Codable, Sendable, Equatable {
    let day: Day
    let isTransfer: Bool
    let fromSchoolID: UUID
    /// The class in which the move expects the pupil; nil if it expects him in none.
    let fromClassID: UUID?
    let toSchoolID: UUID
    /// The new class; nil when the pupil leaves.
    let toClassID: UUID?

    /// In SQL: the moves of the pupil `u`, whose person is `p`, as JSON in the order in which they are carried out.
    ///
    /// The lines of a change of year are left out, because they travel with that change.
    static let ofPupil: SQL = """
        coalesce((
            select jsonb_agg(jsonb_build_object(
                    'day', m.day, 'isTransfer', m.is_transfer, 'fromSchoolID', m.from_school_id,
                    'fromClassID', m.from_class_id, 'toSchoolID', m.to_school_id, 'toClassID', m.to_class_id)
                order by m.day, m.is_transfer desc, m.from_class_id is null, m.id)
            from (
                select l.id, l.effective_on as day, false as is_transfer, l.school_id as from_school_id, l.from_class_id,
                    l.school_id as to_school_id, l.to_class_id
                from order_line l where l.person_id = u.person_id and l.state = 'ahead' and l.change_id is null
                union all
                select t.id, t.accepted_from, true, t.from_school_id, t.from_class_id, t.to_school_id, t.to_class_id
                from transfer t
                where t.child_id = u.person_id and t.state = 'asked' and t.accepted_from is not null
                    and u.class_id is not null) m
            where p.surname <> \(ErasedName.surname)
                and (select c.ended from class c where c.id = m.to_class_id) is not true), '[]'::jsonb)
        """

    /// Returns whether the move is carried out on a pupil who is in this place, where no class means that he is away.
    ///
    /// He leaves a school from any class. A move within the school that was ordered from another class lapses.
    func holds(atSchool school: UUID, inClass current: UUID?) -> Bool {
        guard school == fromSchoolID else { return false }
        guard toSchoolID == fromSchoolID else { return true }
        return toClassID == nil ? current != nil : current == fromClassID
    }

    /// Plays moves from a pupil's present place and returns those that change it, at most one for a day.
    static func coming(_ moves: [OrderedMove], fromSchool school: UUID, inClass present: UUID?) -> [ComingMove] {
        var coming: [ComingMove] = []
        for move in moves {
            let current: UUID? = coming.last.map(\.classID) ?? present
            guard move.holds(atSchool: coming.last?.schoolID ?? school, inClass: current), move.toClassID != current
            else { continue }
            if coming.last?.day == move.day { coming.removeLast() }
            coming.append(ComingMove(day: move.day, schoolID: move.toSchoolID, classID: move.toClassID))
        }
        return coming
    }
}
