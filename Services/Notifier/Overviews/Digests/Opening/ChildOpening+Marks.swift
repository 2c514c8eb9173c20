import Events
import Foundation
import Kernel
import Web

/// Marks of lessons and periods, and what teachers have written.
extension ChildOpening {
    /// Returns the failing marks, the corrections and the other marks. Beside a period's marks the others would only confuse.
    func marks(_ notices: [Notice], week: ClosedRange<Day>?, besideResults: Bool) -> [Clause] {
        func isCorrection(_ notice: Notice) -> Bool { notice.mark?.previousValue != nil && week?.contains(notice.day) != true }
        let new: [Notice.Mark] = notices.filter { !isCorrection($0) && !MatterSorter.isRetake($0) }.compactMap(\.mark)
        let failing: [Notice.Mark] = new.filter { MarkValue.hasFailing($0.value) }
        let others: [Notice.Mark] = besideResults ? [] : new.filter { !MarkValue.hasFailing($0.value) }
        // A few marks in one subject are one fact, which names the subject once.
        let isJoint: Bool = !failing.isEmpty && !others.isEmpty && new.count <= 3 && Set(new.map(\.subject)).count == 1
        var clauses: [Clause] = []
        if isJoint {
            clauses.append(got(.remark) { named(failing + others, isObject: $0) })
        } else if !failing.isEmpty {
            clauses.append(
                got(.remark) { isObject in
                    let subjects: String = failing.count > 3 ? " " + words.inSubjects(failing.map(\.subject)) : ""
                    let text: String = named(failing, isObject: isObject) + subjects
                    return !besideResults ? text : failing.count == 1 ? words.tr("%@ in a lesson", text) : words.tr("%@ in class", text)
                })
        }
        clauses += notices.filter { !isCorrection($0) && MatterSorter.isRetake($0) }.compactMap(\.mark).map(retake)
        if !others.isEmpty, !isJoint {
            var clause: Clause = got(.mark) { named(others, isObject: $0) }
            clause.shorter = maker.headline(got(.mark) { words.counted(marks: others.map(\.value), isObject: $0) })
            if !clauses.isEmpty { clause.again = maker.addition(clause) }
            clauses.append(clause)
        }
        let corrected: [Notice.Mark] = notices.filter(isCorrection).compactMap(\.mark)
        guard !corrected.isEmpty else { return clauses }
        return clauses + [correction(corrected, corrected.contains { MarkValue.hasFailing($0.value) } ? .remark : .mark)]
    }

    /// Says that a work was written again, since the list below still has the earlier mark.
    private func retake(_ mark: Notice.Mark) -> Clause {
        let place: String = words.inSubjects([mark.subject])
        let value: String = words.spoken(mark: mark.value)
        return maker.deed(
            MarkValue.hasFailing(mark.value) ? .remark : .mark, he: words.tr("retook (he) a test %@ and got %@", place, value),
            she: words.tr("retook (she) a test %@ and got %@", place, value), noun: words.tr("a retake %@ marked %@", place, value))
    }

    /// Says a period's failing marks, or its others.
    func result(_ matter: Matter, _ card: ReportCard?, followsFailing: Bool) -> Clause {
        let marks: [Notice.Mark] = matter.notices.compactMap(\.mark)
        let title: String? = marks.first?.work
        if matter.weight == .result {
            if marks.allSatisfy({ $0.previousValue != nil }) { return correction(marks, .result) }
            if let whole = card?.complete(title), let clause = finished(title, whole) { return clause }
        }
        let isListed: Bool = matter.weight == .failingResult || marks.count <= 3
        let graded: [String] = marks.map(\.value).filter { MarkValue($0)?.scale == .five }
        if matter.weight == .result, followsFailing, !isListed, !graded.isEmpty {
            return maker.event(.mark, words.tr("the other final marks are %@", words.counted(marks: graded, isObject: false)))
        }
        return got(matter.weight) { isObject in
            let period: String = words.forPeriod(title)
            let what: String = isListed || graded.isEmpty ? listed(marks) : words.counted(marks: graded, isObject: isObject)
            return words.language == .russian && !period.hasPrefix("(") ? "\(period) \(what)" : "\(what) \(period)"
        }
    }

    /// Returns «закончил четверть на одни четвёрки»; nil for an exam, and if any mark of the period is failing.
    private func finished(_ title: String?, _ marks: [Notice.Mark]) -> Clause? {
        let periods: [(word: String, name: String)] = [
            ("четверть", words.tr("the quarter")), ("полугодие", words.tr("the half-year")), ("триместр", words.tr("the trimester")),
            ("год", words.tr("the school year")),
        ]
        let values: Set<String> = Set(marks.map(\.value)).intersection(["3", "4", "5"])
        let titleWords: [String] = (title ?? "").lowercased().components(separatedBy: " ")
        guard let period = periods.first(where: { titleWords.contains($0.word) })?.name, !values.isEmpty,
            !marks.contains(where: { MarkValue.hasFailing($0.value) || $0.value == "н/а" })
        else { return nil }
        let threes: [String] = marks.filter { $0.value == "3" }.map(\.subject).sorted()
        let how: String =
            switch (threes.count, values.count) {
            case (0, 1): values.contains("5") ? words.tr("with straight 5s") : words.tr("with straight 4s")
            case (0, _): words.tr("with 4s and 5s")
            case (1, _): words.tr("with just one 3, %@", words.inSubjects(threes))
            default: words.tr("with 3s %@", words.inSubjects(threes))
            }
        let tally: String = words.counted(marks: marks.map(\.value).filter { values.contains($0) }, isObject: false)
        let lowest: String = threes.isEmpty ? "" : " (\(words.inSubjects(threes)))"
        return maker.deed(
            .result, he: words.tr("finished (he) %@ %@", period, how), she: words.tr("finished (she) %@ %@", period, how),
            noun: words.tr("final marks for %@ of %@", period, tally + lowest))
    }

    func risk(_ notices: [Notice], isLow: Bool) -> Clause? {
        let risks: [TermRisk] = notices.compactMap(\.termRisk).filter { ($0.cause == .lowAverage) == isLow }
        guard let first = risks.first else { return nil }
        let subjects: String = words.inSubjects(risks.map(\.subject))
        let period: String = words.forPeriod(first.period)
        let text: String =
            isLow ? words.tr("is heading for a 2 %@ %@", subjects, period) : words.tr("may get no mark %@ %@", subjects, period)
        // The child is the subject of the English sentence, and the mark of the Russian one.
        guard words.language == .english else { return maker.circumstance(.failingTerm, text) }
        return maker.deed(.failingTerm, he: text, she: text, noun: text)
    }

    /// Says that teachers left remarks. After a failing mark in the same subject, the sentence names the teacher.
    func remarks(_ notices: [Notice], beside earlier: [Notice]) -> Clause? {
        guard !notices.isEmpty else { return nil }
        let remarked: [String] = subjects(ofWritings: notices)
        let remark: String = notices.count > 1 ? words.trn(notices.count, "%d remark", "%d remarks") : words.tr("a remark")
        let teachers: String? = remarked.count == notices.count ? words.teachers(of: remarked) : nil
        let source: String = teachers.map { " from the \($0)" } ?? (words.language == .russian ? " " + words.inSubjects(remarked) : "")
        let place: String = remarked.count == notices.count ? source : ""
        var clause: Clause = got(.remark) { _ in remark + place }
        let failed: [String] = earlier.compactMap(\.mark).filter { MarkValue.hasFailing($0.value) }.map(\.subject)
        if notices.count == 1, !place.isEmpty, failed == remarked {
            clause.afterSameVerb = words.tr("the teacher left %@", teachers == nil ? remark + place : remark)
        }
        return clause
    }

    /// Says that teachers left comments. Only its text says whether a comment is praise, so the child is not said to have "got" it.
    func comments(_ notices: [Notice]) -> Clause? {
        guard !notices.isEmpty else { return nil }
        let commented: [String] = subjects(ofWritings: notices)
        let comment: String = notices.count > 1 ? words.trn(notices.count, "%d comment", "%d comments") : words.tr("a comment")
        if commented.count == notices.count, let teachers = words.teachers(of: commented) {
            let left: String = notices.count > 1 && Set(commented).count == notices.count ? "each left a comment" : "left \(comment)"
            return maker.event(.praise, "the \(teachers) \(left)") { "\($0)'s \(teachers) \(left)" }
        }
        let isPlaced: Bool = words.language == .russian && commented.count == notices.count
        let what: String = comment + (isPlaced ? " " + words.inSubjects(commented) : "")
        let text: String = notices.count > 1 ? words.tr("teachers left %@", what) : words.tr("the teacher left %@", what)
        return maker.event(.praise, text) { words.tr("%@ in %@'s diary", text, $0) }
    }

    private func subjects(ofWritings notices: [Notice]) -> [String] {
        let subjects: [String] = notices.compactMap { notice in
            switch notice.facts {
            case .remark(let subject, _), .comment(let subject, _): subject
            default: nil
            }
        }
        return subjects.filter { !$0.isEmpty }
    }

    /// - Parameter what: words the thing, as an object or in the nominative.
    private func got(_ weight: Matter.Weight, _ what: (_ isObject: Bool) -> String) -> Clause {
        let object: String = what(true)
        return maker.deed(weight, he: words.tr("got (he) %@", object), she: words.tr("got (she) %@", object), noun: what(false))
    }

    private func named(_ marks: [Notice.Mark], isObject: Bool) -> String {
        guard marks.count <= 3 else { return words.counted(marks: marks.map(\.value), isObject: isObject) }
        // «по алгебре 2 за контрольную и 5 за урок» names the subject once.
        let sharesSubject: Bool = Set(marks.map(\.subject)).count == 1 && Set(marks.map { words.forWork($0.work) }).count > 1
        let places: [String] = marks.map { mark in
            if sharesSubject { return words.forWork(mark.work) ?? words.tr("for a lesson") }
            return [words.forWork(mark.work), words.inSubjects([mark.subject])].compactMap(\.self).joined(separator: " ")
        }
        // «3 по русскому и 5 и 4 за тест» would have a list inside a list.
        if marks.count == 3, Set(places).count == 2, Set(zip(places, marks).map { "\($0) \($1.value)" }).count == 3 {
            return words.counted(marks: marks.map(\.value), isObject: isObject)
        }
        let text: String = words.list(
            places.withoutRepeats.map { place in
                let values: [String] = zip(places, marks).filter { $0.0 == place }.map(\.1.value)
                // Without a verb, «у Саши 5» needs the word: «у Саши пятёрка».
                let isSpelled: Bool = values.count > 1 || !isObject && ["2", "3", "4", "5"].contains(values[0])
                let areAlike: Bool = isSpelled && Set(values).count == 1 && MarkValue(given: values[0]) != nil
                let what: String = areAlike ? words.counted(marks: values, isObject: isObject) : words.list(values.map(words.spoken))
                return "\(what) \(place)"
            })
        guard sharesSubject else { return text }
        let subject: String = words.inSubjects([marks[0].subject])
        return words.language == .russian ? "\(subject) \(text)" : "\(text) \(subject)"
    }

    /// Returns «5 по алгебре и физике, 4 по истории».
    private func listed(_ marks: [Notice.Mark]) -> String {
        let parts: [String] = marks.map(\.value).withoutRepeats.sorted(by: >).map { value in
            let mark: String = words.language == .russian && Int(value) != nil ? "«\(value)»" : words.spoken(mark: value)
            return mark + " " + words.inSubjects(marks.filter { $0.value == value }.map(\.subject).sorted())
        }
        return parts.count == marks.count ? words.list(parts) : parts.joined(separator: ", ")
    }

    private func correction(_ marks: [Notice.Mark], _ weight: Matter.Weight) -> Clause {
        let period: String = weight == .result ? " " + words.forPeriod(marks.first?.work) : ""
        let place: String = words.inSubjects(marks.map(\.subject)) + period
        guard marks.count == 1, let mark = marks.first, let previous = mark.previousValue else {
            return maker.circumstance(weight, words.tr("marks %@ were corrected", place))
        }
        let which: String = [weight == .result ? nil : words.forWork(mark.work), place].compactMap(\.self).joined(separator: " ")
        return maker.circumstance(weight, words.tr("a mark %@ was corrected from %@ to %@", which, previous, mark.value))
    }
}
