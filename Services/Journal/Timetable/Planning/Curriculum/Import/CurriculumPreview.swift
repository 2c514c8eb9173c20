import Directory
import Foundation
import Kernel
import Lists
import Tables

/// The curriculum that an import would leave to its classes: subjects by classes, with their totals.
struct CurriculumPreview {
    private static let maximumSubjects: Int = 150
    private static let maximumTotals: Int = 40

    private let context: CurriculumContext
    private let classes: [ClassRecord]
    /// The subjects in the order of the file.
    private let subjects: [String]
    private let items: [UUID: [CurriculumItem]]
    private let lessons: [UUID: Int]
    private let extracurricular: [UUID: Int]
    private let remainders: [UUID: Int]

    /// - Parameters:
    ///   - all: the school's items after the import.
    ///   - remainders: the lessons in two weeks that have no subject yet, by class.
    ///   - marked: the subjects that the import makes «внеурочная деятельность».
    init(_ all: [CurriculumItem], of named: Set<UUID>, remainders: [UUID: Int], marked: Set<String>, _ context: CurriculumContext) {
        func isOutside(_ item: CurriculumItem) -> Bool { marked.contains(item.subject) || context.isExtracurricular(item) }
        var byClass: [UUID: [CurriculumItem]] = [:]
        for item in all {
            for id in item.classes where named.contains(id) { byClass[id, default: []].append(item) }
        }
        self.context = context
        self.remainders = remainders
        classes = context.groups.classes.filter { named.contains($0.id) }
        subjects = all.filter { $0.classes.contains(where: named.contains) }.map(\.subject).withoutRepeats
        items = byClass
        lessons = byClass.mapValues { CurriculumItem.halfHours(ofPupilIn: $0.filter { !isOutside($0) }) }
        extracurricular = byClass.mapValues { CurriculumItem.halfHours(ofPupilIn: $0.filter(isOutside)) }
    }

    /// Returns a class's lessons in two weeks, with those that have no subject yet.
    func total(of schoolClass: UUID) -> Int { (lessons[schoolClass] ?? 0) + (remainders[schoolClass] ?? 0) }

    /// Returns the classes that have more hours than their norm, each with both figures.
    func overloaded(_ norms: WeekNorms) -> [String] {
        classes.filter { total(of: $0.id) > limit(of: $0, norms) }.map {
            "\($0.name.compact) (\(CurriculumItem.text(total(of: $0.id))) > \(CurriculumItem.text(limit(of: $0, norms))))"
        }
    }

    /// - Parameter differences: the file's totals that its hours do not make.
    func matrix(_ norms: WeekNorms, differences: [HoursDifference]) -> ListMatrix? {
        guard !classes.isEmpty else { return nil }
        func sums(_ title: Sentence, _ halfHours: (ClassRecord) -> Int?) -> [ListMatrix.Row] {
            let all: [Int] = classes.map { halfHours($0) ?? 0 }
            return all.contains { $0 > 0 } ? [.init(sum: title, all.map { .init($0 > 0 ? CurriculumItem.text($0) : "") })] : []
        }
        let bySubject: [[String: [CurriculumItem]]] = classes.map { Dictionary(grouping: items[$0.id] ?? [], by: \.subject) }
        var rows: [ListMatrix.Row] = subjects.prefix(Self.maximumSubjects).map { subject in
            ListMatrix.Row(subject, bySubject.map { cell($0[subject] ?? []) })
        }
        let rest: Set<String> = Set(subjects.dropFirst(Self.maximumSubjects))
        rows += sums(Sentence("Further subjects")) { record in
            CurriculumItem.halfHours(ofPupilIn: (items[record.id] ?? []).filter { rest.contains($0.subject) })
        }
        rows += sums(Sentence("Hours without a subject yet")) { remainders[$0.id] }
        rows += sums(Sentence("In all")) { total(of: $0.id) }
        rows += stated(differences)
        rows += sums(Sentence("Weekly norm")) { limit(of: $0, norms) }
        rows += sums(Sentence("Extracurricular hours, not in the total")) { extracurricular[$0.id] }
        return ListMatrix(
            Sentence("Weekly hours after loading"), corner: Sentence("Subject"), columns: classes.map(\.name.compact), rows: rows)
    }

    /// Returns a row for each row of the file whose total differs for some class.
    private func stated(_ differences: [HoursDifference]) -> [ListMatrix.Row] {
        var byLine: [Int: [UUID: Double]] = [:]
        for difference in differences {
            let named: [[UUID]] = ListedClasses(classes: classes).read(difference.schoolClass)?.sets ?? []
            for id in named.joined() { byLine[difference.line, default: [:]][id] = difference.stated }
        }
        return byLine.sorted { $0.key < $1.key }.prefix(Self.maximumTotals).map { line, totals in
            let cells: [ListMatrix.Cell] = classes.map { ListMatrix.Cell(totals[$0.id].map(HoursCell.text) ?? "") }
            return ListMatrix.Row(sum: Sentence("The file's total, row %@", "\(line)"), cells)
        }
    }

    private func limit(of record: ClassRecord, _ norms: WeekNorms) -> Int {
        norms.weeklyLimit(grade: record.name.grade, days: context.weekdays(of: record.id).count) * 2
    }

    /// Writes the hours of subgroups as «3/3», with the teachers below.
    private func cell(_ own: [CurriculumItem]) -> ListMatrix.Cell {
        let hours: [String] = own.map(\.groupTitle).withoutRepeats.map { title in
            CurriculumItem.text(own.filter { $0.groupTitle == title }.reduce(0) { $0 + $1.halfHours })
        }
        let teachers: [String] = own.flatMap(\.teachers).withoutRepeats.compactMap { context.names[$0]?.surname }
        return ListMatrix.Cell(hours.joined(separator: "/"), note: teachers.joined(separator: ", "))
    }
}
