import Directory
import Events
import Foundation
import HTTPTypes
import JournalCore
import Kernel
import Messaging
import Postgres
import Web

/// Changes what a club or course is for (AF-1). Its pupils, hours and recorded meetings stay.
struct GroupPurposeForm {
    static let purpose: Input<GroupPurpose> = Input.choice(
        "purpose", .tr("What it is"), of: [GroupPurpose.extracurricular, .club, .extendedDay]
    ) { .tr($0.english) }
    static let isIndividual: Problem = Problem(.conflict, "These lessons are changed in the pupil's own curriculum")

    let database: Database
    let outbox: Outbox

    /// Refuses a form about an individual group, whose pupil, teacher and hours follow a curriculum.
    static func refuseIndividual(_ group: UUID, in tx: borrowing Transaction) throws {
        if try GroupPurpose.of(group, in: tx) == .individual { throw isIndividual }
    }

    func save(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("group")
        let reader: FormReader = try await visit.formReader()
        try await database.transaction { [outbox] tx in
            guard let group = try Directory.group(id, in: tx), group.kind == .club || group.kind == .course else { throw Problem.notFound }
            try Self.refuseIndividual(id, in: tx)
            let chosen: GroupPurpose = try reader.read(Self.purpose)
            try StudyGroups.lock(group.schoolID, in: tx)
            let own: [OwnSubject] = try SchoolTimetable.of(school: group.schoolID, in: tx).schoolDays.curricula.all
            if chosen != .extracurricular, own.contains(where: { $0.groupID == id && visit.today <= $0.last }) {
                throw FieldErrors(Self.purpose, visit.tr("This course is a subject in pupils' own curricula. Change those first."))
            }
            try chosen.set(for: id, in: tx)
            try AnnounceClubDays(school: group.schoolID).run(at: visit.now, in: tx, outbox: outbox)
        }
        return .seeOther(Routes.address("/journal/groups/{group}", id, query: ["saved": 1]))
    }
}

extension GroupPurpose {
    /// The English title, which pages translate.
    var english: String {
        switch self {
        case .extracurricular: "Extracurricular or elective course"
        case .club: "Club"
        case .extendedDay: "Extended-day group"
        case .individual: "Individual lessons"
        }
    }
}
