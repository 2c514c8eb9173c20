import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Identity's lines of what a school still needs: people, invitations, a safe way in and a policy on personal data.
struct PeopleNeeds: Sendable {
    /// How many classes a line names.
    private static let namedAtMost: Int = 6

    private let school: UUID
    private let hasPupils: Bool
    private let hasTeachers: Bool
    /// Whether the school was there last school year, and has not moved its pupils up since.
    private let isInLastYear: Bool
    /// The names of the classes that have pupils and no class teacher, the youngest first.
    private let unledClasses: [String]
    /// Staff with neither a login nor a code that is still good. Those without rights need none.
    private let uninvitedStaff: Int
    /// Classes of which nobody has registered or has such a code, the youngest first.
    private let uninvitedClasses: [UUID]
    private let hasChosenSecondStep: Bool
    private let hasConfirmedAddress: Bool
    private let hasPolicy: Bool

    static func add(to book: inout RouteBook, _ database: Database) {
        book.page("/identity/schools/{school}/needs", .seeSchoolNeeds, about: .school(parameter: "school")) { visit in
            try await SchoolNeeds(for: visit, database) { school, transaction in
                guard let needs: PeopleNeeds = try read(school.id, visit, in: transaction) else { return [] }
                let isAlone: Bool = try OutOfReach.isOfEveryCurator(visit.viewer.personID, in: transaction)
                return [
                    (.people, needs.people(visit)), (.invitations, needs.invitations(visit)),
                    (.secondStep, needs.signingIn(visit, isAlone: isAlone)), (.dataPolicy, needs.policy(visit)),
                ] + (try catererRoles(at: school.id, visit, in: transaction))
            }
        }
    }

    /// Returns a line while the question about the roles of a caterer who has left is open (CT-6).
    private static func catererRoles(
        at school: UUID, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> [(kind: SchoolNeeds.Kind, gap: SchoolNeeds.Gap?)] {
        let all: [Admission] = try Admission.all(at: school, in: tx)
        let question: RolesQuestion = try RolesQuestion(among: all, at: school, director: visit.viewer.personID, today: visit.today, in: tx)
        guard let ended: Admission = question.admissions.first else { return [] }
        let gap: SchoolNeeds.Gap = .init(
            visit.tr(
                "%@: the admission's last day is %@. Which roles end with it?", ended.catererName,
                visit.format.date(ended.days.last ?? visit.today)),
            at: Routes.address("/identity/schools/{school}/admissions", school), needing: .admitCaterers)
        return [(.catererRoles, gap)]
    }

    private static func read(_ id: UUID, _ visit: Visit, in transaction: borrowing Transaction) throws -> PeopleNeeds? {
        let year: Int = visit.today.year
        let isGood: SQL = "i.used_at is null and i.revoked_at is null and i.expires_at > \(visit.now)"
        return try transaction.record(
            """
            select exists (select from pupil where school_id = s.id and not ended) as has_pupils,
                exists (select from role_held where school_id = s.id and not ended
                    and role in ('subjectTeacher', 'classTeacher')) as has_teachers,
                exists (select from year_change where school_id = s.id and year = \(year - 1)
                    and state = 'applied') as has_changed_year,
                array(select c.grade || '-' || c.letter from class c
                where c.school_id = s.id and not c.ended
                    and exists (select from pupil where class_id = c.id and not ended offset 0)
                    and c.id <> all(array(select class_id from role_held
                        where school_id = s.id and role = 'classTeacher' and class_id is not null and not ended))
                order by c.grade, c.letter) as unled_classes,
                (select count(distinct r.person_id) from role_held r
                where r.school_id = s.id and not r.ended and r.role <> 'employee'
                    and not exists (select from login l where l.person_id = r.person_id offset 0)
                    and not exists (select from invitation i where i.person_id = r.person_id and \(isGood) offset 0)
                ) as uninvited_staff,
                array(select c.id from class c, lateral (
                    select array(select person_id from pupil where class_id = c.id and not ended) as ids offset 0) own
                where c.school_id = s.id and not c.ended and own.ids <> '{}'
                    and not exists (select from invitation i where i.child_id = any(own.ids) and \(isGood) offset 0)
                    and not exists (select from login l where l.person_id = any(own.ids || array(
                        select guardian_id from guardianship where child_id = any(own.ids) and not ended)) offset 0)
                order by c.grade, c.letter) as uninvited_classes,
                s.second_factor or s.has_chosen_second_step as has_chosen_second_step,
                exists (select from contact where person_id = \(visit.viewer.personID) and email_confirmed
                    and email is not null) as has_confirmed_address,
                exists (select from data_policy where school_id = s.id) as has_policy
            from school s where s.id = \(id) and not s.is_municipality and not s.is_caterer
            """
        ) { row in
            let founded: Day = visit.zone.day(of: id.moment ?? visit.now)
            let isDue: Bool = (8...9).contains(visit.today.month) && (founded.year, founded.month) < (year, 6)
            let hasChangedYear: Bool = try row["has_changed_year"]
            let unled: [String] = try row["unled_classes"]
            return try PeopleNeeds(
                school: id, hasPupils: row["has_pupils"], hasTeachers: row["has_teachers"],
                isInLastYear: isDue && !hasChangedYear, unledClasses: unled.map { ClassName($0)?.text ?? $0 },
                uninvitedStaff: row["uninvited_staff"],
                uninvitedClasses: row["uninvited_classes"], hasChosenSecondStep: row["has_chosen_second_step"],
                hasConfirmedAddress: row["has_confirmed_address"], hasPolicy: row["has_policy"])
        }
    }

    private func people(_ visit: Visit) -> SchoolNeeds.Gap? {
        let lists: String = Routes.address("/identity/schools/{school}/lists", school)
        if !hasPupils { return .init(visit.tr("Load the list of pupils."), at: lists, needing: .managePeople) }
        if !hasTeachers { return .init(visit.tr("Load the list of staff."), at: lists, needing: .managePeople) }
        if isInLastYear {
            return .init(
                visit.tr("The pupils are still in last year's classes."),
                at: Routes.address("/identity/schools/{school}/year-change", school), needing: .changeYear)
        }
        guard !unledClasses.isEmpty else { return nil }
        let named: [String] = unledClasses.prefix(Self.namedAtMost) + (unledClasses.count > Self.namedAtMost ? ["…"] : [])
        return .init(
            visit.tr("Classes without a class teacher: %@", named.joined(separator: ", ")), at: "/identity/staff",
            needing: .administer)
    }

    private func invitations(_ visit: Visit) -> SchoolNeeds.Gap? {
        if uninvitedStaff > 0 {
            return .init(
                visit.tr("Staff without an invitation: %@.", uninvitedStaff),
                at: Routes.address("/identity/schools/{school}/invitations", school), needing: .issueInvitations)
        }
        if let next: UUID = uninvitedClasses.first {
            return .init(
                visit.tr("Classes whose families are not invited: %@.", uninvitedClasses.count),
                at: Routes.address("/identity/classes/{class}/invitations", next), needing: .issueInvitations)
        }
        return hasPupils && hasTeachers ? nil : .init(visit.tr("After the lists of people."))
    }

    private func policy(_ visit: Visit) -> SchoolNeeds.Gap? {
        guard !hasPolicy else { return nil }
        return .init(
            visit.tr("Publish the school's policy. Do it before the invitations, so that consents name the school."),
            at: Routes.address("/identity/schools/{school}/privacy", school), needing: .administer)
    }

    /// - Parameter isAlone: whether no curator could give the reader a new password.
    private func signingIn(_ visit: Visit, isAlone: Bool) -> SchoolNeeds.Gap? {
        if isAlone, !hasConfirmedAddress {
            return .init(
                visit.tr("Confirm your e-mail address: nobody can reset your password for you."),
                at: "/identity/profile/confirmation")
        }
        guard !hasChosenSecondStep else { return nil }
        return .init(
            visit.tr("Decide whether signing in takes a code from the phone as a second step."),
            at: Routes.address("/identity/schools/{school}/rules", school), needing: .administer)
    }
}
