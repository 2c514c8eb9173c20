import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Tables

/// Replaces the curriculum of the classes that a table names, whole or not at all.
///
/// Teachers, subgroups, rooms, doubles and blocks stay as they are if no row of the table has any.
struct ImportCurriculum {
    private struct Refusal: Error {
        let why: Sentence
    }

    private static let mergedHours: Sentence = Sentence(
        "Its hours are merged with the row above and count once. If subgroups share them, name the subgroups.")

    private static let shownDifferences: Int = 12

    private let table: Table
    private let context: CurriculumContext
    private let index: NameIndex
    private let appointed: AppointedTeachers
    /// The keys of the columns that have a value in some row.
    private let filled: Set<String>
    private var subjects: KnownSpellings
    private var rooms: KnownSpellings
    private var account: CellAccount = CellAccount()
    private var items: [CurriculumItem] = []
    private var places: [CurriculumItem.Key: Int] = [:]
    /// The number of items of each class that has a row of its own.
    private var counts: [UUID: Int] = [:]
    private var unknownTeachers: [String] = []
    /// The grades in which the table lists each subject as «внеурочная деятельность» while the school counts it as lessons.
    private var extracurricular: [String: Set<Int>] = [:]
    /// The subjects that the table lists as lessons.
    private var curricular: Set<String> = []
    /// The mistakes in rows of several classes, as a grid's are. Among the refused rows, the wrong cell would be blamed.
    private var mistakes: [Sentence] = []
    /// The rows whose subject gets no hours because they are merged with the row above.
    private var mergedRows: [String] = []
    /// The classes and grades of the table that the school lacks.
    private var absent: [String] = []
    private var meanings: SubjectMeanings = SubjectMeanings()

    init(_ table: Table, _ context: CurriculumContext, in tx: borrowing Transaction) throws {
        self.table = table
        self.context = context
        index = try NameIndex(context.school, in: tx)
        appointed = try AppointedTeachers(context, in: tx)
        filled = Set(table.places.keys.filter { key in table.rows.contains { !$0[key].isEmpty } })
        subjects = KnownSpellings(context.subjects + Kernel.SchoolSubjects.usual)
        rooms = KnownSpellings(context.rooms)
    }

    mutating func run(answers: [String: String], in tx: borrowing Transaction) throws -> ListOutcome {
        guard table.rows.count <= CurriculumList.maximumRows else {
            return ListOutcome([], isNews: false, bad: [], remarks: [CurriculumList.tooLong.sentence])
        }
        let bad: [ListOutcome.BadRow] = readRows(answers: answers)
        let totals: ListedTotals = ListedTotals(table)
        let remainders: [UUID: Int] = read(remainders: totals)
        let new: [CurriculumItem] = completed()
        let old: [CurriculumItem] = context.curriculum.displaced(by: new, in: Set(counts.keys))
        let same: Set<CurriculumItem> = Set(old).intersection(new)
        let changed: [CurriculumItem] = new.filter { !same.contains($0) }
        let ids: Set<UUID> = Set(new.map(\.id))
        let gone: [CurriculumItem] = old.filter { !ids.contains($0.id) }
        let isForOthers: Bool = !absent.isEmpty && counts.isEmpty && items.isEmpty && bad.isEmpty && mistakes.isEmpty
        let isWhole: Bool = bad.isEmpty && mistakes.isEmpty && table.damage.isEmpty
        let marked: [String] = try newExtracurricular(in: tx)
        let replaced: Set<UUID> = ids.union(old.map(\.id))
        let preview: CurriculumPreview = CurriculumPreview(
            new + context.curriculum.items.filter { !replaced.contains($0.id) }, of: Set(counts.keys).union(new.flatMap(\.classes)),
            remainders: remainders, marked: Set(marked), context)
        let planned: [UUID: Int] = Dictionary(uniqueKeysWithValues: remainders.keys.map { ($0, preview.total(of: $0)) })
        let keepsRemainders: Bool = counts.keys.allSatisfy { context.remainder(of: $0) == remainders[$0] ?? 0 }
        let isNews: Bool = isWhole && !(changed.isEmpty && gone.isEmpty && keepsRemainders)
        if isNews {
            try context.curriculum.replace(gone, with: changed, in: tx)
            try context.curriculum.store(planned: planned, of: Array(counts.keys), in: tx)
        }
        let norms: WeekNorms = try WeekNorms.of(school: context.school, in: tx)
        var remarks: [Sentence] = isWhole ? warnings(changed) + removals(gone, new: new) : []
        if isWhole { remarks += try markExtracurricular(marked, in: tx) }
        let overloaded: [String] = preview.overloaded(norms)
        if !overloaded.isEmpty { remarks.append(Sentence("These classes have more hours than the norm allows: %@", Self.list(overloaded))) }
        if !isWhole { remarks.append(Sentence("This list is loaded whole or not at all: mend the rows below and bring it again.")) }
        remarks += mistakes.prefix(20)
        if isForOthers {
            remarks.append(Sentence("The school has none of the table's classes: %@", absentNames))
        } else if isWhole, !isNews {
            remarks.append(Sentence("All of this is so already."))
        }
        let noted: [HoursDifference] = HoursDifference.noted(in: table.account)
        let differences: [HoursDifference] = noted + totals.differences
        remarks += differences.prefix(Self.shownDifferences).map(\.sentence)
        if differences.count > Self.shownDifferences { remarks.append(Sentence("Further totals differ too.")) }
        let changes: [ListOutcome.Count] = [
            .init("new or changed subjects, by class and subgroup", changed.count), .init("unchanged subjects", same.count),
            .init("removed subjects", gone.count),
        ]
        var outcome: ListOutcome = ListOutcome(changes, isNews: isNews, bad: bad, remarks: remarks, account: account, stored: [])
        outcome.rowCount = Set(table.rows.map(\.line)).count + table.damage.count
        outcome.matrix = preview.matrix(norms, differences: differences)
        outcome.withdrawn = totals.withdrawn + noted.prefix(Self.shownDifferences).map(\.sentence)
        outcome.questions = isForOthers ? [] : questions(totals, answers: answers)
        return outcome
    }

    private var absentNames: String {
        absent.withoutRepeats.sorted { (Int($0.prefix(while: \.isNumber)) ?? 0, $0) < (Int($1.prefix(while: \.isNumber)) ?? 0, $1) }
            .joined(separator: ", ")
    }

    private func questions(_ totals: ListedTotals, answers: [String: String]) -> [ListQuestion] {
        let merged: ListQuestion = ListQuestion(
            "merged", Sentence("These subjects share their hours with the row above, and get none: %@", Self.list(mergedRows)),
            among: [.init("skip", Sentence("Leave these hours out"))], answers: answers)
        let names: String = absentNames
        let lacking: ListQuestion = ListQuestion(
            "absent \(names.prefix(300))", Sentence("The school lacks these classes: %@. If that is a slip, correct the file.", names),
            among: [.init("skip", Sentence("Load without these classes"))], answers: answers)
        let asked: [ListQuestion?] = [
            HoursDifference.question(about: totals.differences, of: "list", answers: answers), mergedRows.isEmpty ? nil : merged,
            absent.isEmpty ? nil : lacking,
        ]
        return asked.compactMap(\.self) + meanings.questions
    }

    /// Returns the lessons in two weeks that have no subject yet, by class.
    private mutating func read(remainders totals: ListedTotals) -> [UUID: Int] {
        var found: [UUID: Int] = [:]
        let unnamed: [CurriculumItem] = items.filter { meanings.meaning(of: $0.subject, in: $0.classes) == .remainder }
        let ids: Set<UUID> = Set(unnamed.map(\.id))
        items.removeAll { ids.contains($0.id) }
        for id in Set(unnamed.flatMap(\.classes)) where counts[id] != nil {
            found[id] = CurriculumItem.halfHours(ofPupilIn: unnamed.filter { $0.classes.contains(id) })
        }
        for remainder in totals.remainders {
            guard let classes = ListedClasses(classes: context.groups.classes).read(remainder.classes) else {
                mistakes += [
                    Sentence("Row %@ (%@) has a mistake:", "\(remainder.line)", remainder.classes),
                    Sentence("The school has no class «%@».", remainder.classes),
                ]
                continue
            }
            absent += classes.absent
            for id in classes.sets.joined() where counts[id] != nil { found[id, default: 0] += remainder.halfHours }
        }
        return found
    }

    /// Reads the rows with their names as they stand, and again if the answers or proposals give some name another meaning.
    private mutating func readRows(answers: [String: String]) -> [ListOutcome.BadRow] {
        var first: ImportCurriculum = self
        let bad: [ListOutcome.BadRow] = first.readRows()
        let found: SubjectMeanings = SubjectMeanings(
            first.items, replaced: Set(first.counts.keys), lessons: first.curricular, context, answers: answers)
        if found.isEmpty { self = first }
        meanings = found
        return found.isEmpty ? bad : readRows()
    }

    private mutating func readRows() -> [ListOutcome.BadRow] {
        let isByTeachers: Bool = table.places.min { $0.value < $1.value }?.key == "teacher"
        var teacher: String = ""
        var bad: [ListOutcome.BadRow] = []
        let cellCounts: [Int: Int] = Dictionary(table.rows.map { ($0.line, 1) }, uniquingKeysWith: +)
        // Whose hours the current cell has given. A merged one counts once for each class, subgroup and subject of a block.
        var counted: Set<[String]> = []
        for row in table.rows {
            let label: HoursLabel = HoursLabel(of: row)
            let isRemainder: Bool = label == .ownPart || label == .unnamed
            // Unnamed hours that cannot be read are refused as a subject's are.
            guard label == .subject || isRemainder && !row["hours"].isEmpty && CurriculumItem.halfHours(row["hours"]) == nil else {
                let why: Sentence = Sentence("It is not the hours of a subject in a class.")
                if !isRemainder { account.skip(table.place(ofLine: row.line), cells: row.cells, why: why) }
                continue
            }
            if isByTeachers, row["teacher"].isEmpty, !teacher.isEmpty {
                account.guess(CurriculumList.teacherAbove)
            } else {
                teacher = row["teacher"]
            }
            if !row.continued.contains("hours") { counted = [] }
            guard counted.insert([row["class"], row["group"], row["block"].isEmpty ? "" : row["subject"]]).inserted else {
                account.skip(table.place(ofLine: row.line), cells: row.cells, why: Self.mergedHours)
                if !row.continued.contains("subject") { mergedRows.append("\(row["class"]) \(row["subject"].prefix(120))") }
                continue
            }
            do throws(Refusal) { try read(row, teacher: teacher) } catch {
                let subject: String = "\(row["class"]) \(row["subject"])".shortenedCell
                if row.refusal(of: "class") == nil, cellCounts[row.line] == 1 {
                    bad.append(.init(line: row.line, why: error.why, subject: subject))
                } else {
                    let cell: String = "\(subject): \(row["hours"].shortenedCell)"
                    mistakes += [Sentence("Row %@ (%@) has a mistake:", "\(row.line)", cell), error.why]
                }
            }
        }
        return bad
    }

    private mutating func read(_ row: Table.Row, teacher: String) throws(Refusal) {
        guard let named = ListedClasses(classes: context.groups.classes).read(row["class"]) else {
            throw Refusal(why: Sentence("The school has no class «%@».", row["class"]))
        }
        absent += named.absent
        let sets: [[UUID]] = named.sets
        guard !sets.isEmpty else { return }
        guard let halfHours = CurriculumItem.halfHours(row["hours"]) else {
            throw Refusal(why: Sentence("Write whole or half hours up to %@, such as 3 or 0.5.", "\(CurriculumItem.maximumHours)"))
        }
        guard !row["subject"].isEmpty else { throw Refusal(why: Sentence("The row names no subject.")) }
        for (key, limit) in [("subject", 120), ("group", 80), ("block", 80), ("rooms", 400), ("teacher", 400)] where row[key].count > limit
        {
            throw Refusal(why: Sentence("«%@» may have up to %@ characters.", table.title(of: key) ?? key, "\(limit)"))
        }
        guard let doubles = ["": 0, "нет": 0, "да": 1][row["doubles"].folded] ?? Int(row["doubles"]), (0...halfHours / 4).contains(doubles)
        else { throw Refusal(why: Sentence("Write how many double lessons a week has. Each takes two hours.")) }
        for set in sets where set.count == 1 { counts[set[0], default: 0] += 0 }
        guard halfHours > 0 else { return account.skip(row: row.line, cells: row.cells, why: Sentence("It has no hours.")) }
        let meant: String? = index.said[.init(kind: .subject, text: row["subject"])].flatMap { $0.isEmpty ? nil : $0 }
        let name: String = subjects.adopt(meant ?? row["subject"])
        let group: String = ["весь класс", "все", "-", "—"].contains(row["group"].folded) ? "" : row["group"]
        let shares: [String] = group.isEmpty ? teacher.components(separatedBy: "/") : [teacher.replacing("/", with: ",")]
        if shares.count > 1 { account.guess(Sentence("Teachers with a slash between them get a subgroup each.")) }
        let ownRooms: [String] = row["rooms"].components(separatedBy: "/")
        for classes in sets {
            var subject: String = name
            if case .subject(let same) = meanings.meaning(of: name, in: classes) { subject = same }
            for (place, share) in shares.enumerated() {
                let listed: [String] = CurriculumItem.names(in: ownRooms.count == shares.count ? ownRooms[place] : row["rooms"])
                let bare: CurriculumItem = CurriculumItem(
                    classes: classes, subject: subject, groupTitle: shares.count > 1 ? "\(place + 1)" : group, halfHours: halfHours,
                    rooms: listed.map { rooms.adopt($0) }, doubles: doubles, block: row["block"])
                guard var item = context.groups.resolved(bare) else { continue }
                item.teachers = CurriculumItem.names(in: share).compactMap { find($0, for: item) }.withoutRepeats
                try add(item)
                if !row["part"].folded.contains("внеуроч") {
                    curricular.insert(subject)
                } else if !context.isExtracurricular(item) {
                    extracurricular[subject, default: []].formUnion(classes.map { context.grade(of: [$0]) })
                }
            }
        }
    }

    private mutating func add(_ item: CurriculumItem) throws(Refusal) {
        if let place = places[item.key] {
            // A group of several classes stands in the column of each.
            guard item.classes.count == 1 || items[place].halfHours != item.halfHours else { return }
            guard items[place].halfHours + item.halfHours <= CurriculumItem.maximumHours * 2 else {
                throw Refusal(why: Sentence("With the rows above, the subject has more than %@ hours.", "\(CurriculumItem.maximumHours)"))
            }
            items[place].halfHours += item.halfHours
            items[place].doubles += item.doubles
            items[place].rooms = (items[place].rooms + item.rooms).withoutRepeats
            return account.guess(Sentence("%@ comes several times, so its hours are added up.", title(item)))
        }
        guard counts[item.classes[0]] ?? 0 < CurriculumItem.maximumCount else {
            throw Refusal(why: Sentence("A class may have up to %@ rows.", "\(CurriculumItem.maximumCount)"))
        }
        guard items.count < CurriculumList.maximumRows else { throw Refusal(why: CurriculumList.tooLong.sentence) }
        counts[item.classes[0]]? += 1
        places[item.key] = items.count
        items.append(item)
    }

    /// Finds a teacher on the staff, or among those whom the item has, which tells namesakes apart and keeps one who has left.
    private mutating func find(_ name: String, for item: CurriculumItem) -> UUID? {
        guard !["", "вакансия", "vacancy", "нет"].contains(name.foldedWords.joined()) else { return nil }
        if case .one(let id) = index.teacher(name) { return id }
        if let own = stored(like: item).flatMap(\.teachers).first(where: { context.names[$0]?.full == name }) { return own }
        unknownTeachers.append(name)
        return nil
    }

    private func stored(like item: CurriculumItem) -> [CurriculumItem] {
        context.curriculum.items.filter { $0.classes == item.classes && $0.subject == item.subject && $0.groupTitle == item.groupTitle }
    }

    /// Returns the items with the identifiers of those that they replace, and with what the table does not speak of.
    private mutating func completed() -> [CurriculumItem] {
        var taken: Set<UUID> = []
        return items.flatMap { divided($0) }.flatMap { listed -> [CurriculumItem] in
            var item: CurriculumItem = listed
            let alike: [CurriculumItem] = stored(like: item).filter { !taken.contains($0.id) }
            if filled.isDisjoint(with: ["teacher", "rooms", "doubles", "block"]), alike.reduce(0, { $0 + $1.halfHours }) == item.halfHours {
                taken.formUnion(alike.map(\.id))
                return alike
            }
            let old: CurriculumItem? = alike.first { $0.teachers == item.teachers && $0.block == item.block } ?? alike.first
            if !filled.contains("teacher") { item.teachers = old?.teachers ?? appointed.teachers(of: item) }
            guard let old else { return [item] }
            taken.insert(old.id)
            item.id = old.id
            item.groups = old.groups
            if !filled.contains("rooms") { item.rooms = old.rooms }
            if !filled.contains("doubles") { item.doubles = min(old.doubles, item.maximumDoubles) }
            if !filled.contains("block") { item.block = old.block }
            return [item]
        }
    }

    /// Gives the hours of a class to each of its subgroups in the subject, if the table has neither subgroups nor teachers.
    private mutating func divided(_ item: CurriculumItem) -> [CurriculumItem] {
        guard filled.isDisjoint(with: ["group", "teacher"]), item.classes.count == 1, stored(like: item).isEmpty else { return [item] }
        let planned: [CurriculumItem] = context.curriculum.items(of: item.classes[0]).filter { $0.subject == item.subject }
        let existing: [CurriculumItem] = context.groups.division(of: item.classes[0], for: item.subject).compactMap {
            context.groups.resolved(.init(classes: $0.classIDs, subject: item.subject, groupTitle: $0.title, groups: [$0.id], halfHours: 1))
        }
        let parts: [CurriculumItem] = planned.isEmpty ? existing : planned
        guard !parts.isEmpty else { return [item] }
        account.guess(Sentence("The table names no subgroups, so each present group of a subject gets the hours of its class."))
        return parts.compactMap { part in
            var own: CurriculumItem = item
            own.id = .v7()
            own.classes = part.classes
            own.groupTitle = part.groupTitle
            own.groups = part.groups
            return places.updateValue(0, forKey: own.key) == nil ? own : nil
        }
    }

    /// Returns the new subjects that the table lists as «внеурочная деятельность». Known ones may have marks, so they stay lessons.
    private func newExtracurricular(in tx: borrowing Transaction) throws -> [String] {
        guard !extracurricular.isEmpty else { return [] }
        let known: Set<String> = curricular.union(context.subjects + Kernel.SchoolSubjects.usual)
        let settings: SubjectSettings = try SubjectSettings.of(school: context.school, in: tx)
        return extracurricular.keys.sorted().filter { !known.contains($0) && !settings.knows($0) }
    }

    private func markExtracurricular(_ new: [String], in tx: borrowing Transaction) throws -> [Sentence] {
        let all: [String] = extracurricular.keys.sorted()
        for subject in new {
            for grade in extracurricular[subject] ?? [] {
                try SubjectSettings.store(
                    .extracurricular, of: subject, grade: grade, from: context.year.number, at: context.school, in: tx)
            }
        }
        let sentences: [Sentence] = [
            Sentence("These become «внеурочная деятельность», without marks and outside the norm: %@", Self.list(new)),
            Sentence(
                "These count as lessons. For «внеурочная деятельность», rename them or change «Subjects and their grading»: %@",
                Self.list(all.filter { !new.contains($0) })),
        ]
        return sentences.filter { $0.values != [""] }
    }

    private func warnings(_ changed: [CurriculumItem]) -> [Sentence] {
        let known: Set<String> = Set(context.subjects)
        let founded: [CurriculumItem] = changed.filter { !$0.groupTitle.isEmpty && $0.groups.contains { context.groups.part($0) == nil } }
        let whole: [CurriculumItem] = items.filter(\.groupTitle.isEmpty)
        let shared: [String] = Dictionary(grouping: whole.filter(\.block.isEmpty), by: title).filter { $0.value.count > 1 }.keys.sorted()
        let fresh: [String] = known.isEmpty ? [] : changed.map(\.subject).filter { !known.contains($0) }
        let sentences: [Sentence] = [
            Sentence("These names fit no teacher, or several, so their hours are vacant: %@", Self.list(unknownTeachers)),
            Sentence("These subjects are new to the school. Check that none is another name of one that it has: %@", Self.list(fresh)),
            Sentence("These subgroups will be created with the timetable: %@", Self.list(founded.map(title))),
            Sentence("The hours of several teachers add up here. If they teach subgroups, fill in «Подгруппа»: %@", Self.list(shared)),
        ]
        return sentences.filter { $0.values != [""] }
    }

    /// Names the removed items by subject. A subgroup is named only where its class keeps the subject.
    private func removals(_ gone: [CurriculumItem], new: [CurriculumItem]) -> [Sentence] {
        let kept: [String: Set<UUID>] = Dictionary(grouping: new, by: \.subject).mapValues { Set($0.flatMap(\.classes)) }
        let texts: [String] = Dictionary(grouping: gone, by: \.subject).sorted { $0.key < $1.key }.map { subject, own in
            let learners: [String] = context.groups.classes.flatMap { record -> [String] in
                let titles: [String] = own.filter { $0.classes.contains(record.id) }.map(\.groupTitle)
                let keeps: Bool = kept[subject]?.contains(record.id) == true
                return titles.map { record.name.compact + (keeps && !$0.isEmpty ? " «\($0)»" : "") }
            }
            return "\(subject) (\(learners.withoutRepeats.joined(separator: ", ")))"
        }
        // The value of a sentence has a bounded length.
        return stride(from: 0, to: texts.count, by: 8).map {
            Sentence("Not in the table, and so removed: %@", texts[$0...].prefix(8).joined(separator: "; "))
        }
    }

    private static func list(_ names: [String]) -> String {
        let all: [String] = names.withoutRepeats
        return all.prefix(20).joined(separator: "; ") + (all.count > 20 ? " …" : "")
    }

    private func title(_ item: CurriculumItem) -> String { "\(item.subject) (\(context.groups.learners(of: item)))" }
}
