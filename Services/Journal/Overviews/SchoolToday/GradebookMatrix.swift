import Directory
import Foundation
import Kernel
import Web

/// Every gradebook of a school in one table: a row for each subject, a column for each class.
struct GradebookMatrix: Encodable, Sendable, Equatable {
    struct Grade: Encodable, Sendable, Equatable {
        let number: Int
        let span: Int
    }

    struct Column: Encodable, Sendable, Equatable {
        let name: String
        let letter: String
        let address: String
        /// The address of the list of the class's gradebooks, which a phone offers instead of the table.
        let gradebooks: String
        let beginsGrade: Bool
    }

    struct Link: Encodable, Sendable, Equatable {
        let title: String
        let progress: String
        let address: String
    }

    struct Cell: Encodable, Sendable, Equatable {
        let link: Link?
        let beginsGrade: Bool
    }

    struct Row: Encodable, Sendable, Equatable {
        let subject: String
        let cells: [Cell]
    }

    let grades: [Grade]
    let columns: [Column]
    let rows: [Row]

    /// Nil for a school without a timetable.
    init?(_ gradebooks: SchoolGradebooks, of school: UUID, _ visit: Visit) {
        guard !gradebooks.all.isEmpty else { return nil }
        let classes = gradebooks.classes.sorted { $0.name < $1.name }
        let begins = classes.indices.map { $0 == 0 || classes[$0 - 1].name.grade != classes[$0].name.grade }
        grades = Dictionary(grouping: classes, by: \.name.grade).sorted { $0.key < $1.key }.map {
            Grade(number: $0.key, span: $0.value.count)
        }
        columns = zip(classes, begins).map { record, begins in
            Column(
                name: record.name.text, letter: record.name.letter.isEmpty ? "·" : String(record.name.letter.prefix(2)),
                address: Routes.address("/journal/classes/{class}/today", record.id),
                gradebooks: SchoolSearchPage.address(school, record.name.compact), beginsGrade: begins)
        }
        // Subjects stand in the order in which pupils meet them, and then the one with more lessons first.
        let subjects = Dictionary(grouping: gradebooks.all, by: \.subject).map { subject, books in
            let grade = books.map { $0.classes[0].name.grade }.min() ?? 0
            let lessons = books.reduce(0) { $0 + $1.lessons }
            return (order: (grade, -lessons, subject), books: books)
        }
        rows = subjects.sorted { $0.order < $1.order }.map { order, books in
            Row(
                subject: order.2,
                cells: zip(classes, begins).map { record, begins in
                    let own = books.filter { $0.classes.contains { $0.id == record.id } }
                    return Cell(link: Self.link(own, record.name, school, visit), beginsGrade: begins)
                })
        }
    }

    /// Returns the link in a class's cell: to its gradebook, or to their list if it learns the subject in groups.
    private static func link(_ books: [SchoolGradebooks.Gradebook], _ name: ClassName, _ school: UUID, _ visit: Visit) -> Link? {
        guard let first = books.first else { return nil }
        let progress = SchoolGradebooks.Gradebook.progress(of: books)
        return Link(
            title: "\(name.text) \(first.subject): \(progress.words(visit))", progress: progress.rawValue,
            address: books.count == 1 ? first.address : SchoolSearchPage.address(school, "\(name.compact) \(first.subject)"))
    }
}
