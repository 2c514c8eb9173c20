import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Asks whether one club goes on in the new year, with whom and under whom.
struct ClubOfNewYearPage: Page {
    struct Box: Encodable, Sendable, Equatable {
        let id: UUID
        /// The pupil with his class of the new year.
        let title: String
        let isTicked: Bool
    }

    struct Question: Encodable, Sendable, Equatable {
        let teacher: Field
        let pupils: [Box]
        /// Whether the answer so far is that the club does not go on.
        let closes: Bool
    }

    static let template = "clubs/next-year"
    let title: String
    let section = "groups"
    let address: String
    let allClubs: String
    /// Nil while the step is not open, and once the answer has taken effect.
    let question: Question?
}

extension ClubOfNewYearPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let id: UUID = try visit.uuid("group")
        let form = try await FormRenderer(for: visit, errors: errors)
        let (group, asked) = try await database.read { tx -> ((school: UUID, title: String), Question?) in
            let group: (school: UUID, title: String) = try Self.group(id, in: tx)
            guard let step = try ClubsOfNewYear.open(at: group.school, today: visit.today, in: tx),
                let club = try step.clubs(in: tx).first(where: { $0.id == id }), club.answer?.isCarriedOut != true
            else { return (group, nil) }
            return (group, try Self.question(about: club, step, form, in: tx))
        }
        title = group.title
        address = Routes.address("/journal/groups/{group}/next-year", id)
        allClubs = ClubsOfNewYear.address(group.school)
        question = asked
    }

    /// Returns a group's school and title, also where an answer has closed it.
    static func group(_ id: UUID, in tx: borrowing Transaction) throws -> (school: UUID, title: String) {
        let found: (UUID, String)? = try tx.first(
            "select school_id, title from study_group where id = \(id)", as: UUID.self, String.self)
        guard let found else { throw Problem.notFound }
        return found
    }

    private static func question(
        about club: ClubsOfNewYear.Club, _ step: ClubsOfNewYear, _ form: FormRenderer, in tx: borrowing Transaction
    ) throws -> Question {
        let inputs: ClubsOfNewYearRoutes.Fields = ClubsOfNewYearRoutes.inputs
        let staff: [PersonRecord] = try step.staff(in: tx)
        let present: [UUID] = (try step.teachers(of: [club.id], in: tx)[club.id] ?? []).map(\.personID)
        let names: String = staff.filter { present.contains($0.id) }.map(\.name.initials).joined(separator: ", ")
        let stay: String = names.isEmpty ? form.visit.tr("nobody leads it") : form.visit.tr("as before: %@", names)
        let choices: [(value: UUID?, title: String)] = staff.map { ($0.id, $0.listedName) }
        let classes: [ClassRecord] = try Directory.classes(ofSchool: step.school, in: tx)
        let pupils: [Box] = (try step.members(of: [club.id], in: tx)[club.id] ?? []).map { member in
            let home: String? = classes.first { $0.id == member.classID }?.name.compact
            return Box(
                id: member.pupil.id, title: [member.pupil.listedName, home].compactMap(\.self).joined(separator: ", "),
                isTicked: form.reader?[inputs.pupils]?.contains(member.pupil.id) ?? !member.isDropped)
        }
        return Question(
            teacher: form.field(inputs.teacher, club.answer?.teacher, among: [(nil, stay)] + choices), pupils: pupils,
            closes: form.reader.map { $0[inputs.closes] ?? false } ?? (club.answer?.goesOn == false))
    }
}
