import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The weekly hours of each teacher by the curriculum, and the hours that have no teacher.
struct WorkloadPage: Page {
    struct Share: Encodable, Sendable, Equatable {
        let title: String
        let address: String
        let hours: String
        /// The teachers of a vacant item, of whom one has left.
        let former: String
    }

    struct Row: Encodable, Sendable, Equatable {
        let name: String
        let hours: String
        let detail: String
        let shares: [Share]
        let wishes: String
    }

    static let template: String = "planning/load"
    let title: String
    let section: String = "timetable"
    let steps: LinkRow
    let years: LinkRow
    let fileAddress: String
    let curriculumAddress: String
    /// The names of the classes without a curriculum, whose hours are therefore missing.
    let unplanned: String
    let fullPost: String
    let vacantHours: String
    let vacancies: [Share]
    let rows: [Row]
}

extension WorkloadPage {
    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        let (context, norms): (CurriculumContext, WeekNorms) = try await database.read { tx in
            try (CurriculumContext(visit, in: tx), WeekNorms.of(school: school, in: tx))
        }
        func share(_ item: CurriculumItem) -> Share {
            Share(
                title: "\(context.groups.learners(of: item)) · \(item.subject)",
                address: CurriculumItemPage.address(item.id, of: item.classes[0], context), hours: visit.weeklyHours(item.halfHours),
                former: context.isVacant(item) ? item.teachers.map { context.name($0, visit) }.joined(separator: ", ") : "")
        }
        title = visit.tr("Teachers' load")
        steps = PlanningStep.load.tabs(school, visit)
        years = context.year.tabs(visit) { PlanningStep.load.address(school, year: $0.number) }
        fileAddress = WorkloadSheets.address(context)
        curriculumAddress = PlanningStep.curriculum.address(school, year: context.year.number)
        unplanned = context.unplannedClasses
        fullPost = visit.tr("Hours a week by the curriculum. A full post is %@ h.", norms.fullPost)
        let vacant: [CurriculumItem] = context.itemsByClass.filter(context.isVacant)
        vacancies = vacant.map(share)
        vacantHours = visit.weeklyHours(vacant.reduce(0) { $0 + $1.halfHours })
        rows = Workload.all(context).map { load in
            let posts: Int = load.posts(norms)
            let figures: [(title: String, halfHours: Int)] = WorkloadSheets.figures(of: load, visit).filter { $0.halfHours > 0 }
            let fraction: String = "\(posts / 100)\(visit.language == .russian ? "," : ".")\(posts / 10 % 10)\(posts % 10)"
            let parts: [String] = ["\(visit.tr("Full posts")): \(fraction)"] + figures.map { "\($0): \(visit.weeklyHours($1))" }
            return Row(
                name: context.name(load.teacher, visit), hours: visit.weeklyHours(load.total), detail: parts.joined(separator: " · "),
                shares: load.items.map(share), wishes: WishesPage.address(load.teacher, school, context.year))
        }
    }
}
