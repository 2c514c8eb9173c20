import Foundation
import Kernel
import Web

/// The list of a class for its class teacher: whom to call about each pupil.
struct ClassListPage: Page {
    struct Parent: Encodable, Sendable, Equatable {
        let name: String
        let relation: String?
        /// `+79161234567`, to be dialled.
        let telephone: String?
        /// `+7 916 123-45-67`.
        let phone: String?
        let email: String?
    }

    struct Pupil: Encodable, Sendable, Equatable {
        let name: String
        let birthDate: String?
        let parents: [Parent]
        let pupilPage: String
    }

    static let template = "class-list/show"
    let title: String
    let section: String
    let count: String
    let pupils: [Pupil]
    let pdf: String
    let xlsx: String
    /// The URL of the page with the class's other printable documents, or for the secretary that of the school's classes.
    let back: String
    let backTitle: String

    init(_ list: ClassList, leadsClass: Bool, _ visit: Visit) {
        section = leadsClass ? "class" : "people"
        title = visit.tr("List of class %@", list.className.text)
        count = visit.trn(list.pupils.count, "%d pupil", "%d pupils")
        pupils = list.pupils.map { pupil in
            Pupil(
                name: pupil.name.full, birthDate: pupil.birthDate.map { visit.format.date($0, thisYear: 0) },
                parents: pupil.parents.map {
                    Parent(
                        name: $0.name.full, relation: $0.relation, telephone: $0.contact.phone,
                        phone: $0.contact.phone.map(PhoneNumber.spaced), email: $0.contact.email)
                }, pupilPage: Routes.address("/identity/people/{person}", pupil.id))
        }
        pdf = Routes.address("/identity/classes/{class}/list.pdf", list.id)
        xlsx = Routes.address("/identity/classes/{class}/list.xlsx", list.id)
        back =
            leadsClass
            ? Routes.address("/journal/classes/{class}/papers", list.id)
            : Routes.address("/identity/schools/{school}/classes", list.schoolID)
        backTitle = leadsClass ? visit.tr("Papers of the class") : visit.tr("Classes")
    }
}
