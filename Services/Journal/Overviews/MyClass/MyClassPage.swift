import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// The list of classes whose attendance a user follows.
/// A class teacher sees his own; the heads, the secretary, the social pedagogue and the psychologist see all.
struct MyClassPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let name: String
        let detail: String
        /// Notes that nobody has confirmed.
        let waiting: String?
        let address: String
    }

    static let template = "class/index"
    let title: String
    let section = "class"
    let day: String
    let classes: [Row]
    let isEmpty: Bool
}

extension MyClassPage {
    /// Responds with the list of classes, or redirects to the class's page if the user has only one.
    static func answer(_ visit: Visit, _ database: Database) async throws -> Answer {
        let (classes, days, watched) = try await database.read { tx in
            var classes: [ClassRecord] = []
            for place in try Directory.places(of: visit.viewer, .seeClassPage, in: tx) {
                let all = try Directory.classes(ofSchool: place.schoolID, in: tx)
                let known = Set(classes.map(\.id))
                classes += all.filter { place.classID ?? $0.id == $0.id && !known.contains($0.id) }
            }
            let places = try Directory.places(of: visit.viewer, .seeClassPresence, in: tx)
            let watched: [UUID] = classes.filter { one in
                places.contains { $0.schoolID == one.schoolID && $0.classID ?? one.id == one.id }
            }.map(\.id)
            return (classes, try ClassToday.of(classes.count > 1 ? classes : [], on: visit.today, visit.zone, in: tx), watched)
        }
        func address(_ schoolClass: ClassRecord) -> String { Routes.address("/journal/classes/{class}/today", schoolClass.id) }
        if classes.count == 1 { return .seeOther(address(classes[0])) }
        return .page(
            MyClassPage(
                title: visit.tr("Classes today"), day: visit.format.longDate(visit.today),
                classes: zip(classes, days).map { schoolClass, today in
                    Row(
                        name: schoolClass.name.description,
                        detail: today.period(on: visit.today).map { AtHomeWords.sentence($0, visit) }
                            ?? [AbsenceWords.gateGap(today, visit), AbsenceWords.count(today, visit)].compactMap(\.self).joined(
                                separator: "; "),
                        waiting: today.waiting.isEmpty || !watched.contains(schoolClass.id)
                            ? nil : visit.trn(today.waiting.count, "%d note to confirm", "%d notes to confirm"),
                        address: address(schoolClass))
                }, isEmpty: classes.isEmpty))
    }
}
