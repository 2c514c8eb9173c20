import Events
import Foundation
import Kernel
import Postgres

extension YearPlan {
    /// The plan of a change for the places of this moment, in five statements.
    static func read(_ change: YearChange, in tx: borrowing Transaction) throws -> YearPlan {
        let teachers = try tx.rows(
            """
            select t.grade, t.letter, t.person_id from year_change_teacher t
            where t.change_id = \(change.id) and (t.person_id is null
                or exists (select from role_held r where r.person_id = t.person_id and r.school_id = \(change.schoolID) and not r.ended))
            """, as: Int.self, String.self, UUID?.self
        ).map { grade, letter, person in (ClassName(grade: grade, letter: letter), person.map { [$0] } ?? []) }
        let enrolled = try tx.rows(
            """
            select l.person_id, c.grade, c.letter from order_line l join class c on c.id = l.to_class_id
            where l.school_id = \(change.schoolID) and l.state = 'ahead' and l.kind = 'enrolment' and l.change_id is null
                and l.effective_on between \(change.summer) and \(change.expectedDay)
            """, as: UUID.self, Int.self, String.self
        ).map { person, grade, letter in (person, ClassName(grade: grade, letter: letter)) }
        return try YearPlan(
            day: change.expectedDay, classes: classes(of: change, in: tx), pupils: pupils(of: change, in: tx),
            newcomers: ExpectedPupil.all(of: change, in: tx), enrolled: Dictionary(enrolled) { first, _ in first },
            chosenTeachers: Dictionary(teachers) { first, _ in first }
        )
    }

    private static func classes(of change: YearChange, in tx: borrowing Transaction) throws -> [SchoolClass] {
        try tx.records(
            """
            select c.id, c.grade, c.letter, k.class_id is not null as is_chosen, k.letter as chosen_letter,
                exists (select from year_change y where y.id = \(change.id) and c.id = any(y.opened_classes)) as is_new,
                array(select distinct r.person_id from role_held r where r.class_id = c.id and r.role = 'classTeacher' and not r.ended
                    order by 1) as teachers,
                array(select distinct r.person_id from role_held r where r.class_id = c.id and r.role = 'tutor' and not r.ended) as tutors,
                array(select r.person_id from role_held r
                    where r.class_id = c.id and not r.ended and coalesce(r.given_at, '-infinity') < (
                        select max(l.done_at) from order_line l
                        where l.school_id = c.school_id and l.from_class_id = c.id and l.state = 'done'
                            and l.effective_on >= \(change.summer - 31) and not exists (
                                select from order_line e
                                where e.person_id = l.person_id and e.to_class_id = c.id and e.state = 'done'
                                    and e.effective_on >= \(change.summer - 31)))) as former_staff
            from class c left join year_change_class k on k.change_id = \(change.id) and k.class_id = c.id
            where c.school_id = \(change.schoolID) and not c.ended
            """
        ) { row in
            let chosen: Destination = try row["chosen_letter", as: String?.self].map { .letter($0) } ?? .finishes
            return try SchoolClass(
                id: row["id"], name: row.className(), teachers: row["teachers"], tutors: row["tutors"],
                formerStaff: Set(row["former_staff", as: [UUID].self]), isNew: row["is_new"],
                chosen: row["is_chosen", as: Bool.self] ? chosen : nil)
        }
    }

    /// Reads the school's pupils with their debts, decisions and separate orders.
    ///
    /// A pupil counts as placed who got the class in the summer and was not in this grade when the summer began. The
    /// day of data entry shows that only at a school that had pupils before.
    private static func pupils(of change: YearChange, in tx: borrowing Transaction) throws -> [Pupil] {
        let debts = Dictionary((change.results?.standings ?? []).map { ($0.personID, $0.debts) }) { first, _ in first }
        let school = change.schoolID
        let summer = change.summer
        return try tx.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic, p.birth_on, u.class_id,
                d.decision, d.letter as chosen_letter, d.reason, d.elsewhere,
                own.kind as order_kind, own.reason as order_reason, own.grade as order_grade, own.letter as order_letter,
                coalesce(u.since_on, case when exists (
                        select from pupil o where o.school_id = \(school) and (o.added_on is null or o.added_on < \(summer))
                    ) then u.added_on end, '-infinity') >= \(summer)
                    and not exists (
                        select from past_class s join class k on k.id = s.class_id
                        where s.person_id = u.person_id and k.grade = c.grade and s.until_on >= \(summer - 1)
                            and (s.from_on is null or s.from_on < \(summer))) as is_placed,
                (select l.from_class_id from order_line l join class f on f.id = l.from_class_id
                    where l.person_id = u.person_id and l.school_id = \(school) and l.state = 'done'
                        and l.change_id is null and f.grade + 1 = c.grade
                        and l.effective_on >= \(summer)::date - case when l.kind = 'promotion' then 31 else 0 end
                    order by l.effective_on desc limit 1) as former_class_id
            from pupil u join person p on p.id = u.person_id join \(SQL.classes(of: school)) c on c.id = u.class_id
                left join year_change_decision d on d.change_id = \(change.id) and d.person_id = u.person_id and d.grade = c.grade
                left join lateral (
                    select l.kind, l.reason, coalesce(k.grade, c.grade) as grade, coalesce(k.letter, c.letter) as letter
                    from order_line l left join class k on k.id = l.to_class_id and l.state = 'ahead'
                    where l.person_id = u.person_id and l.school_id = \(school) and l.change_id is null and (
                        l.state = 'ahead' and l.kind in ('leaving', 'graduation') and l.effective_on <= \(change.expectedDay)
                        or l.state = 'ahead' and l.kind = 'otherClass' and k.grade <> c.grade and l.effective_on >= \(summer)
                        or l.state in ('ahead', 'done') and l.kind in ('promotion', 'repeating') and l.effective_on >= \(summer - 31))
                    order by l.effective_on desc limit 1) as own on true
            where u.school_id = \(school) and not u.ended
            order by \(SQL.nameOrder(of: "p")), p.id
            """
        ) { row in
            let id: UUID = try row["id"]
            var pupil = try Pupil(
                id: id, name: row.name(), classID: row["class_id"], birthDate: row["birth_on"], debts: debts[id] ?? [],
                isPlaced: row["is_placed"], formerClassID: row["former_class_id"])
            if let decision = try row["decision", as: String?.self].flatMap(YearDecision.init(rawValue:)) {
                pupil.choice = try Choice(
                    decision: decision, letter: row["chosen_letter"],
                    reason: row["reason", as: String?.self].flatMap(LeavingReason.init(rawValue:)), elsewhere: row["elsewhere"])
            }
            switch try row["order_kind", as: String?.self].flatMap(OrderKind.init(rawValue:)) {
            case nil: break
            case .graduation: pupil.ownOrder = OwnOrder(to: nil, reason: .finished)
            case .leaving:
                pupil.ownOrder = try OwnOrder(to: nil, reason: row["order_reason", as: String?.self].flatMap(LeavingReason.init(rawValue:)))
            default: pupil.ownOrder = try OwnOrder(to: row.className("order_grade", "order_letter"))
            }
            return pupil
        }
    }
}

/// Somebody who can be a class teacher at a school.
struct SchoolTeacher: Sendable {
    let id: UUID
    let name: PersonName

    private static let roles: [Role] = [
        .classTeacher, .subjectTeacher, .tutor, .deputyHead, .director, .socialPedagogue, .psychologist, .librarian,
    ]

    static func all(at school: UUID, in tx: borrowing Transaction) throws -> [SchoolTeacher] {
        try tx.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic from person p
            where p.id = any(array(
                select person_id from role_held where school_id = \(school) and role = any(\(roles.map(\.rawValue))) and not ended))
            order by \(SQL.nameOrder(of: "p")), p.id
            """
        ) { try SchoolTeacher(id: $0["id"], name: $0.name()) }
    }
}
