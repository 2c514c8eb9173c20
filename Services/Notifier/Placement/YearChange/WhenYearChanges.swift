import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Readdresses a class's announcements and staff notices to its people at a change of year (MV-12, MV-13).
///
/// They never reach the pupils and teacher who inherit the class's name. ``TellOfNewYear`` tells of the change itself.
enum WhenYearChanges {
    static let hearing = Hearing(
        queue: "notifier.years",
        [.each(YearChangeChanged.self) { try react(to: $0, in: $1, $2) }] + NewYearSource.subscriptions)

    static func react(to heard: Received<YearChangeChanged>, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        try Directory.noteComingYear(heard, in: tx)
        guard try follow(heard, in: tx) else { return }
        let part: YearPart? = try Directory.answer(to: heard, in: tx)
        try NewYearPlan.remember(heard, in: tx)
        if let part { try outbox.publish(NotifierFollowedYear(part: part), in: tx) }
    }

    /// Readdresses announcements and notices when a change is applied or undone.
    ///
    /// It needs no pupil's new place, so the feed calls it too: the confirmation may wait for the last place, and a
    /// class's past must not be open to its new families meanwhile.
    ///
    /// - Returns: false for a state that is older than the known one.
    @discardableResult
    static func follow(_ heard: Received<YearChangeChanged>, in tx: borrowing Transaction) throws -> Bool {
        let change = heard.event
        try tx.execute(
            """
            insert into year_change (id, school_id, is_applied, times_applied, version)
            values (\(change.changeID), \(change.schoolID), false, 0, 0) on conflict do nothing
            """)
        let known = try tx.first(
            "select version, is_applied, times_applied from year_change where id = \(change.changeID) for update",
            as: Int64.self, Bool.self, Int.self)
        guard let (version, wasApplied, times) = known, heard.version >= version else { return false }
        let isApplied = change.state == .applied && !change.ended
        if isApplied != wasApplied || isApplied && times != change.timesApplied {
            let moment = try moment(of: heard, in: tx)
            try noteWords(of: change, until: moment, areOfNewClasses: wasApplied, in: tx)
            try readdress(along: change, isApplied: isApplied, in: tx)
            // Such an errand lasts a day, names children, and leads to the page of a class that holds others now.
            try tx.execute(
                """
                update staff_errand set ended = true
                where school_id = \(change.schoolID) and kind = \(StaffErrand.Kind.unpaidMeal.rawValue) and not ended and heard_at <= \(moment)
                """)
        }
        try tx.execute(
            """
            update year_change set is_applied = \(isApplied), times_applied = \(change.timesApplied), version = \(heard.version)
            where id = \(change.changeID)
            """)
        return true
    }

    /// When the classes changed. A republished state does not say it, so the end of its day stands in.
    private static func moment(of heard: Received<YearChangeChanged>, in tx: borrowing Transaction) throws -> Date {
        guard heard.isRepublished, heard.event.state == .applied, let day = heard.event.day else { return heard.time }
        return min(heard.time, try Directory.zone(of: heard.event.schoolID, in: tx).start(of: day + 1))
    }

    /// Records the audiences of class announcements and staff notices that are not recorded yet, up to `moment`.
    ///
    /// - Parameter areOfNewClasses: whether they were addressed while the change was applied.
    private static func noteWords(of change: YearChangeChanged, until moment: Date, areOfNewClasses: Bool, in tx: borrowing Transaction)
        throws
    {
        let school = change.schoolID
        try tx.execute(
            """
            insert into class_word (change_id, id, is_announcement, is_of_new_classes, audiences)
            select \(change.changeID)::uuid, a.id, true, \(areOfNewClasses)::boolean, a.audiences from announcement a
            where a.school_id = \(school) and a.published_at <= \(moment)
                and exists (select from unnest(a.audiences) as audience where split_part(audience, ' ', 2) <> \(school.text))
            union all
            select \(change.changeID)::uuid, n.id, false, \(areOfNewClasses)::boolean,
                array[\(Audience.People.classTeachers.rawValue)::text || ' ' || n.class_id]
            from staff_notice n where n.school_id = \(school) and n.class_id is not null and n.roles <> '{}' and n.happened_at <= \(moment)
            on conflict do nothing
            """)
    }

    private struct Word {
        let id: UUID
        let isAnnouncement: Bool
        let audiences: Set<Audience>
    }

    /// Rewrites the audiences from the recorded originals, so that repeated applying and undoing gives one result.
    private static func readdress(along change: YearChangeChanged, isApplied: Bool, in tx: borrowing Transaction) throws {
        let moves = ClassMoves(change, forwards: isApplied)
        let words = try tx.records(
            "select id, is_announcement, is_of_new_classes, audiences from class_word where change_id = \(change.changeID) order by id"
        ) { row -> Word in
            let own = Set(try row["audiences", as: [String].self].compactMap(Audience.init(key:)))
            let isAtHome = try row["is_of_new_classes", as: Bool.self] == isApplied
            return try Word(id: row["id"], isAnnouncement: row["is_announcement"], audiences: isAtHome ? own : moves.carry(own))
        }
        let announcements = words.filter(\.isAnnouncement)
        let notices = words.filter { !$0.isAnnouncement }
        let keys: [String] = announcements.map { $0.audiences.map(\.key).sorted().joined(separator: ",") }
        try tx.execute(
            """
            update announcement a set audiences = string_to_array(word.keys, ','), said_to = coalesce(a.said_to, a.audiences)
            from unnest(\(announcements.map(\.id))::uuid[], \(keys)::text[]) as word (id, keys) where a.id = word.id
            """)
        // A notice names a child: where his class has finished or was divided, no class teacher reads it.
        let classes: [UUID?] = notices.map { $0.audiences.count == 1 ? $0.audiences.first?.place : nil }
        try tx.execute(
            """
            update staff_notice n set class_id = coalesce(word.class_id, n.class_id),
                roles = case when word.class_id is null then '{}' else \([Role.classTeacher.rawValue])::text[] end
            from unnest(\(notices.map(\.id))::uuid[], \(classes)::uuid[]) as word (id, class_id) where n.id = word.id
            """)
    }

    /// Removes an erased pupil from the audiences that name the pupil, and an erased teacher from the news.
    static func forget(_ person: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(StoredFacts.eraseClassTeacher(person))
        let teacher: [String] = ["teachers", person.text]
        try tx.execute("update new_year_letter set news = news #- \(teacher) where news #> \(teacher) is not null")
        for key in [Audience(.guardians, person).key, Audience(.pupils, person).key] {
            try tx.execute("update announcement set audiences = array_remove(audiences, \(key)) where audiences && \([key])")
            try tx.execute("update class_word set audiences = array_remove(audiences, \(key)) where audiences && \([key])")
        }
    }
}
