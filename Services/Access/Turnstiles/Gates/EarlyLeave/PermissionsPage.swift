import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The permissions of one child, or of a class, from today on, with the form that gives another.
struct PermissionsPage: Page {
    struct Giving: Encodable, Sendable, Equatable {
        let action: String
        let day: Field
        let from: Field
    }

    static let template = "early-leave/permissions"
    let title: String
    let section: String
    /// The name of the child or the class.
    let subject: String
    /// The URL of the child's attendance page.
    var back: String?
    /// Links to the viewer's classes, if there are several.
    var classes: LinkRow?
    let done: String?
    let refused: String?
    /// How far the gates enforce the rule; nil where the rule does not apply.
    let enforcement: Enforcement?
    let permissions: [PermissionRow]
    /// A sentence for each permission that somebody other than its giver has withdrawn.
    var overruled: [String] = []
    /// A line for each pupil whom a parent may not take from school.
    var restrictions: [String] = []
    /// Whether the viewer may not take the child today, and so is shown no permission.
    var isRestricted: Bool = false
    /// The form that gives a permission; only for a parent.
    let giving: Giving?
    /// The address of Journal's form for a parent's note, which excuses the missed lessons too.
    var note: String?
    /// The address of Journal's form by which staff let a child go.
    var letGo: String?
}

extension PermissionsPage {
    static let withdrawn = Input.tick("withdrawn", value: "1")
    static let query = Input.saved.and(withdrawn)

    static func ofChild(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws -> PermissionsPage {
        let id = try visit.uuid("child")
        let form = try await FormRenderer(for: visit, errors: errors)
        return try await database.read { tx in
            let mayGive = try Directory.decide(visit.viewer, .permitEarlyLeave, about: .child(id), on: visit.today, in: tx) == .allowed
            guard let child = try Attending.asBegun(Directory.children([id], in: tx), on: visit.today, in: tx).first else {
                throw Problem.notFound
            }
            let lastGrade = try EarlyLeaveRule.lastGrade(at: child.schoolID, in: tx)
            let applies = !child.hasLeft && EarlyLeaveRule.covers(child, lastGrade: lastGrade)
            let viewer: UUID = visit.viewer.personID
            let rights: GiverRights = try Directory.rights(ofGivers: [viewer], in: tx)
            let lastDay: Day? = rights.lastDay(of: viewer, about: id)
            let isRestricted: Bool = rights.restrictedDays(of: viewer, about: id).includes(visit.today)
            let isShown: (LeavePermission) -> Bool = { !$0.isHidden(from: viewer, by: rights, today: visit.today) }
            let isParent: Bool = try mayGive && EarlyLeaveForms.isParent(of: id, visit, in: tx)
            let noted: [PermissionRow] =
                try mayGive && !isRestricted ? PermissionRow.notes(at: child.schoolID, of: [child], for: visit, in: tx) : []
            let rows = try PermissionRow.rows(
                LeavePermission.of(pupils: child.hasLeft ? [] : [id], from: visit.today, in: tx).filter(isShown), of: [child],
                withdrawal: mayGive ? Routes.address("/access/children/{child}/early-leave/withdrawal", id) : nil, until: lastDay,
                for: visit, in: tx)
            var page = PermissionsPage(
                form, section: "attendance", subject: PermissionRow.name(child),
                enforcement: applies ? try Enforcement(at: child.schoolID, for: visit, in: tx) { $0.id == child.classID } : nil,
                permissions: noted + rows,
                giving: isParent && !child.hasLeft && !isRestricted
                    ? Giving(form, action: Routes.address("/access/children/{child}/early-leave", id), lastDay: lastDay) : nil)
            page.overruled = try PermissionRow.overruled(of: child.hasLeft ? [] : [child], where: isShown, for: visit, in: tx)
            page.restrictions = try RestrictedPickups.lines(about: mayGive && !isRestricted ? [child] : [], for: visit, in: tx)
            page.isRestricted = isRestricted
            if page.giving != nil { page.note = Routes.address("/journal/children/{child}/absence", id) }
            if mayGive, !isParent, let home = child.classID {
                page.letGo = Routes.address("/journal/classes/{class}/release", home, query: ["pupil": id])
            }
            page.back = Routes.address("/access/children/{child}/attendance", id)
            return page
        }
    }

    static func ofClass(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws -> PermissionsPage {
        let id = try visit.uuid("class")
        let form = try await FormRenderer(for: visit, errors: errors)
        return try await database.read { tx in
            let own = try ownClasses(of: visit.viewer.at(Directory.schoolClass(id, in: tx)?.schoolID), in: tx)
            guard let schoolClass = own.first(where: { $0.id == id }) else { throw Problem.notFound }
            let school = schoolClass.schoolID
            let applies = EarlyLeaveRule.covers(grade: schoolClass.name.grade, lastGrade: try EarlyLeaveRule.lastGrade(at: school, in: tx))
            let pupils = try Self.pupils(of: schoolClass, on: visit.today, in: tx)
            let rows = try PermissionRow.rows(
                LeavePermission.of(pupils: pupils.map(\.id), inClass: id, from: visit.today, in: tx), of: pupils,
                withdrawal: Routes.address("/access/classes/{class}/early-leave/withdrawal", id), for: visit, in: tx)
            let others: [PermissionRow] =
                try PermissionRow.trips(TripPlace.of(school: school, on: visit.today, in: tx), of: pupils, for: visit)
                + PermissionRow.notes(at: school, of: pupils, for: visit, in: tx)
            var page = PermissionsPage(
                form, section: "early-leave", subject: schoolClass.name.description,
                enforcement: applies ? try Enforcement(at: school, for: visit, in: tx) { $0.id == id } : nil,
                permissions: try PermissionRow.linked(others + rows, for: visit, in: tx), giving: nil)
            page.letGo = Routes.address("/journal/classes/{class}/release", id)
            page.overruled = try PermissionRow.overruled(of: pupils, for: visit, in: tx)
            page.restrictions = try RestrictedPickups.lines(about: pupils, for: visit, in: tx)
            if own.count > 1 { page.classes = links(to: own, current: id, for: visit) }
            return page
        }
    }

    /// Returns a class's pupils, and after them those who began the day in it before an order moved them.
    static func pupils(of schoolClass: ClassRecord, on day: Day, in tx: borrowing Transaction) throws -> [ChildRecord] {
        let own: [ChildRecord] = try Directory.pupils(of: schoolClass.id, in: tx)
        let moved: [UUID] = try Attending.moved(from: schoolClass.schoolID, on: day, in: tx).filter { id in !own.contains { $0.id == id } }
        return try own + Directory.attending(schoolClass.schoolID, among: moved, on: day, in: tx).filter { $0.classID == schoolClass.id }
    }

    /// The classes whose class teacher the viewer is.
    static func ownClasses(of viewer: Viewer, in tx: borrowing Transaction) throws -> [ClassRecord] {
        try Directory.classes(Directory.places(of: viewer, .permitEarlyLeave, in: tx).compactMap(\.classID), in: tx)
            .filter { !$0.hasEnded }.sorted { $0.name < $1.name }
    }

    static func links(to classes: [ClassRecord], current: UUID?, for visit: Visit) -> LinkRow {
        let links = classes.map {
            LinkRow.Link($0.name.description, Routes.address("/access/classes/{class}/early-leave", $0.id), isCurrent: $0.id == current)
        }
        return LinkRow(visit.tr("Class"), links)
    }

    private init(
        _ form: FormRenderer, section: String, subject: String, enforcement: Enforcement?, permissions: [PermissionRow], giving: Giving?
    ) {
        let visit = form.visit
        var done: String?
        if visit.isAsked(.saved) { done = visit.tr("The permission is given.") }
        if visit.isAsked(Self.withdrawn) { done = visit.tr("The permission is withdrawn.") }
        self.init(
            title: visit.tr("Leaving early"), section: section, subject: subject, done: done,
            refused: form.errors[EarlyLeaveForms.permission],
            enforcement: enforcement, permissions: permissions, giving: giving)
    }
}

extension PermissionsPage.Giving {
    fileprivate init(_ form: FormRenderer, action: String, lastDay: Day?) {
        let hint: String? = lastDay.map { form.visit.tr("No later than %@, the last day of your access.", form.visit.format.date($0)) }
        self.init(
            action: action, day: form.field(EarlyLeaveForms.when.day, form.visit.today, hint: hint),
            from: form.field(EarlyLeaveForms.when.from))
    }
}
