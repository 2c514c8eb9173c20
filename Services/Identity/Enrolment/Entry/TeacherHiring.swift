import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What the form for new staff tells a secretary or a deputy head, who may add only subject teachers.
struct TeacherHiring: Encodable, Sendable {
    /// Says whom the form before this one has added.
    let added: String?
    /// The page on which the reader gives the teacher his groups; nil if he may not.
    let groups: String?
    /// Who does what the reader may not.
    let others: [String]

    init(at school: UUID, added: UUID?, by reader: Appointment, _ visit: Visit, in tx: borrowing Transaction) throws {
        var teacher: PersonName?
        var isOffered: Bool?
        if let added {
            teacher = try tx.record(
                """
                select p.surname, p.given_name, p.patronymic from person p
                where p.id = \(added) and exists (
                    select from role_held r
                    where r.person_id = p.id and r.school_id = \(school) and r.role = \(Role.subjectTeacher.rawValue) and not r.ended)
                """
            ) { try $0.name() }
            isOffered = try tx.first(
                "select exists (select from role_offer where person_id = \(added) and school_id = \(school))", as: Bool.self)
        }
        let offered: String = visit.tr("This person works at another school, and must first accept the role in his or her account.")
        self.added = isOffered == true ? offered : teacher.map { visit.tr("%@ is on the staff as a subject teacher.", $0.full) }
        let planners: [Role] = Array(Permission.manageGroups.roles.keys)
        let givesHours: Bool = !reader.own.isDisjoint(with: planners)
        groups = givesHours ? "/journal/groups" : nil
        let hours: String? = givesHours ? nil : try WhoMay.names(of: planners, at: [school], in: tx)
        let roles: String? = try WhoMay.names(of: [.curator, .director], at: [school], in: tx)
        others = [
            hours.map { visit.tr("Groups and hours are given by: %@.", $0) }, try WhoMay.invite(at: [school], visit, in: tx),
            roles.map { visit.tr("Other roles are given by: %@.", $0) },
        ].compactMap(\.self)
    }
}
