import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The first screen of a pupil's page: his parents, the other services' fragments, and the actions that the reader may take.
struct PupilOverview: Encodable, Sendable {
    /// A parent whom the school has named and who has his rights today.
    struct Parent: Encodable, Sendable {
        let id: UUID
        let name: String
        /// The address of his card, for those who keep it.
        let card: String?
        let relation: String?
        /// The number that the school holds, to be dialled: `+79161234567`. What he entered himself is never read (ID-11).
        let telephone: String?
        /// The same number as people read it.
        let phone: String?
        /// Whether the reader may see telephones, and the school has none.
        let lacksPhone: Bool
        /// The address of a new message to him.
        let message: String?
        /// The address of the form that corrects the school's contacts.
        let contacts: String?
    }

    /// Another service's part of the page.
    struct Fragment: Encodable, Sendable {
        let address: String
        let heading: String
        /// The pages that say the same, for a reader without scripts.
        let pages: [ProfileSafety.Link]
    }

    struct ClassTeacher: Encodable, Sendable {
        let name: String
        /// Nil where the reader may not open her page.
        let profile: String?
    }

    let classPage: String?
    let classTeachers: [ClassTeacher]
    /// The date of birth, for a reader who has no office's data below.
    let born: String?
    /// The warning about the parents who may not take him from school today. It never names the document.
    let restriction: String?
    let parents: [Parent]
    /// Whether the reader may know the parents; if he may not, the list is empty.
    let showsParents: Bool
    /// Whether the reader sees the telephones but cannot correct them.
    let namesCorrectors: Bool
    let lessons: Fragment?
    let meals: Fragment?
    let entrance: Fragment?
    let actions: [ProfileSafety.Link]
    /// Whether the reader has the office's data and forms.
    let showsOffice: Bool
    /// Whether those are unfolded, because one of their forms has been refused.
    let isOfficeOpen: Bool
}

extension PupilOverview {
    init(of child: ChildRecord, born birthDate: Day?, _ links: StaffLinks, _ visit: Visit, in tx: borrowing Transaction) throws {
        guard let school = try Directory.school(child.schoolID, in: tx) else { throw Problem.notFound }
        let reader: Reader = Reader(child: child, school: school, powers: links.powers, visit: visit)
        classPage = child.classID.flatMap { links.schoolClass($0, at: school.id) }
        classTeachers = try reader.classTeachers(in: tx).map {
            ClassTeacher(name: $0.name.full, profile: links.teacher($0.id, at: school.id))
        }
        showsOffice = reader.may(.keepOrders)
        isOfficeOpen = visit.method == .post
        born = reader.may(.seeClassToday) && !showsOffice ? birthDate.map { visit.tr("born %@", visit.format.date($0, thisYear: 0)) } : nil
        restriction = reader.seesRestriction ? try reader.restriction(in: tx) : nil
        namesCorrectors = reader.seesPhones && !reader.may(.correctContacts)
        showsParents = reader.seesPhones || reader.may(.writeToFamily)
        parents = showsParents ? try reader.parents(in: tx) : []
        lessons = reader.lessons
        meals = reader.meals
        entrance = reader.entrance
        actions = reader.actions
    }

    /// What one reader may see and do about one pupil.
    private struct Reader {
        let child: ChildRecord
        let school: SchoolRecord
        let powers: Powers
        let visit: Visit

        /// Returns whether he holds any of the permissions.
        func may(_ permissions: Permission...) -> Bool { permissions.contains { powers.may($0, child.id) } }

        var seesPhones: Bool { may(.seeClassToday, .correctContacts) }
        var seesRestriction: Bool { may(.permitEarlyLeave, .seeWhoIsInside, .managePeople) }
        private var keepsCards: Bool { may(.manageCards) && (school.has(module: "entrance") || school.has(module: "canteen")) }

        func classTeachers(in tx: borrowing Transaction) throws -> [PersonRecord] {
            guard let schoolClass = child.classID else { return [] }
            if seesRestriction { try tx.prefetch([Directory.classTeachersQuery(of: schoolClass, at: school.id), restrictionQuery]) }
            return try Directory.classTeachers(of: schoolClass, at: school.id, in: tx)
        }

        private var restrictionQuery: SQL {
            """
            select p.surname, p.given_name, p.patronymic from pickup_restriction r join person p on p.id = r.guardian_id
            where r.child_id = \(child.id) and r.cancelled_at is null
                and \(visit.today) between r.from_on and coalesce(r.until_on, 'infinity')
            order by \(SQL.nameOrder(of: "p")), p.id
            """
        }

        func restriction(in tx: borrowing Transaction) throws -> String? {
            let names: [PersonName] = try tx.records(restrictionQuery) { try $0.name() }
            return names.isEmpty ? nil : visit.tr("May not take the child: %@", names.map(\.full).joined(separator: "; "))
        }

        /// Adults whom the family let in are its own business (ID-30), and are left out.
        func parents(in tx: borrowing Transaction) throws -> [Parent] {
            try tx.records(
                """
                select p.id, p.surname, p.given_name, p.patronymic, g.relation,
                    \(Topic.messages.rawValue) = any(g.topics) as reads_messages, \(RosterContact.listed) as roster_line
                from guardianship g join person p on p.id = g.guardian_id
                where g.child_id = \(child.id) and not g.ended and not p.ended and g.source <> 'family'
                    and coalesce(g.until_on >= \(visit.today), true)
                order by g.is_primary desc, \(SQL.nameOrder(of: "p")), p.id
                """
            ) { row in
                let id: UUID = try row["id"]
                let relation: String? = try row["relation"]
                let contact: RosterContact = RosterContact(fingerprint: try row["roster_line", as: String?.self] ?? "")
                let telephone: String? = seesPhones ? contact.phone : nil
                let readsMessages: Bool = try row["reads_messages"]
                let mayWrite: Bool = readsMessages && may(.writeToFamily) && child.classID != nil && id != visit.viewer.personID
                return Parent(
                    id: id, name: try row.name().full, card: may(.managePeople) ? Routes.address("/identity/people/{person}", id) : nil,
                    relation: seesPhones ? relation : nil, telephone: telephone, phone: telephone.map(PhoneNumber.spaced),
                    lacksPhone: seesPhones && telephone == nil,
                    message: mayWrite ? Routes.address("/notifier/messages/new", query: ["child": child.id, "parent": id]) : nil,
                    contacts: may(.correctContacts)
                        ? Routes.address("/identity/people/{person}/parents/{parent}/contacts", child.id, id) : nil)
            }
        }

        var lessons: Fragment? {
            guard child.classID != nil, may(.seeClassPage, .enterLessons, .seeMarks) else { return nil }
            let results: String = Routes.address("/journal/children/{child}/results", child.id)
            return Fragment(
                address: Routes.address("/journal/children/{child}/overview", child.id), heading: visit.tr("Today"),
                pages: link(visit.tr("Progress"), results, if: may(.seeMarks) && school.keepsMarks))
        }

        var meals: Fragment? {
            guard school.has(module: "canteen"), may(.seeDiet, .seeMeals, .giveMealCategories) else { return nil }
            let diet: String = Routes.address("/canteen/children/{child}/diet", child.id)
            let categories: String = Routes.address("/canteen/schools/{school}/categories", school.id)
            return Fragment(
                address: Routes.address("/canteen/children/{child}/overview", child.id), heading: visit.tr("Meals"),
                pages: link(visit.tr("Diet and allergies"), diet, if: may(.seeDiet))
                    + link(visit.tr("Free meals"), categories, if: powers.may(.giveMealCategories, at: school.id)))
        }

        var entrance: Fragment? {
            let hasGates: Bool = school.has(module: "entrance")
            guard keepsCards || (hasGates && may(.seeAttendance, .seeWhoIsInside)) else { return nil }
            let attendance: String = Routes.address("/access/children/{child}/attendance", child.id)
            return Fragment(
                address: Routes.address("/access/children/{child}/overview", child.id), heading: visit.tr("Entrance and card"),
                pages: link(visit.tr("Attendance"), attendance, if: hasGates && may(.seeAttendance)))
        }

        var actions: [ProfileSafety.Link] {
            let remarks: String = Routes.address("/journal/children/{child}/remarks", child.id)
            var all: [ProfileSafety.Link] = link(visit.tr("Add a remark"), remarks, if: may(.enterLessons) && child.classID != nil)
            if let home = child.classID, !child.hasLeft {
                let release: String = Routes.address("/journal/classes/{class}/release", home, query: ["pupil": child.id])
                all += link(visit.tr("Let go from lessons"), release, if: may(.letPupilsGo))
            }
            all += link(visit.tr("Give or block a card"), Routes.address("/access/children/{child}/cards", child.id), if: keepsCards)
            all += link(visit.tr("Correct the data"), Routes.address("/identity/people/{person}/data", child.id), if: may(.managePeople))
            return all + (may(.keepOrders) ? visit.movements(of: child.id, at: school.id) : [])
        }

        private func link(_ title: String, _ address: String, if isOpen: Bool) -> [ProfileSafety.Link] {
            isOpen ? [ProfileSafety.Link(title: title, address: address)] : []
        }
    }
}
