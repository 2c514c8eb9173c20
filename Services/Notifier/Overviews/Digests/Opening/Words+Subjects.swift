import Events
import Foundation
import Kernel
import Web

/// Subjects, kinds of work and marks as people say them.
extension Words {
    private static let spokenSubjects: [String: (dative: String, english: String)] = [
        "русский язык": ("русскому", "Russian"), "английский язык": ("английскому", "English"), "немецкий язык": ("немецкому", "German"),
        "французский язык": ("французскому", "French"), "испанский язык": ("испанскому", "Spanish"),
        "китайский язык": ("китайскому", "Chinese"), "иностранный язык": ("иностранному языку", "the foreign language"),
        "родной язык": ("родному языку", "the native language"), "родная литература": ("родной литературе", "native literature"),
        "литература": ("литературе", "literature"), "литературное чтение": ("чтению", "reading"), "чтение": ("чтению", "reading"),
        "математика": ("математике", "maths"), "алгебра": ("алгебре", "algebra"), "геометрия": ("геометрии", "geometry"),
        "вероятность и статистика": ("вероятности и статистике", "statistics"), "информатика": ("информатике", "computing"),
        "физика": ("физике", "physics"), "химия": ("химии", "chemistry"), "биология": ("биологии", "biology"),
        "география": ("географии", "geography"), "астрономия": ("астрономии", "astronomy"), "история": ("истории", "history"),
        "история россии": ("истории России", "Russian history"), "всеобщая история": ("всеобщей истории", "world history"),
        "обществознание": ("обществознанию", "social studies"), "экономика": ("экономике", "economics"), "право": ("праву", "law"),
        "окружающий мир": ("окружающему миру", "nature studies"), "музыка": ("музыке", "music"), "изо": ("ИЗО", "art"),
        "изобразительное искусство": ("ИЗО", "art"), "черчение": ("черчению", "technical drawing"),
        "технология": ("технологии", "technology"), "труд": ("труду", "technology"), "труд (технология)": ("труду", "technology"),
        "физкультура": ("физкультуре", "PE"), "физическая культура": ("физкультуре", "PE"), "обж": ("ОБЖ", "life safety"),
        "обзр": ("ОБЗР", "life safety"), "поведение": ("поведению", "behaviour"),
    ]

    /// Returns «по алгебре и русскому». A school's own name is quoted and never declined, and more than three subjects are counted.
    func inSubjects(_ subjects: [String]) -> String {
        let all: [String] = subjects.withoutRepeats
        guard all.count <= 3 else { return withPreposition(trn(all.count, "%d subject", "%d subjects")) }
        let known: [String] = all.compactMap { Self.spokenSubjects[$0.lowercased()] }.map { language == .russian ? $0.dative : $0.english }
        let own: [String] = all.filter { Self.spokenSubjects[$0.lowercased()] == nil }.map(Self.quoted)
        if all.count == 1, let name = own.first, all[0].hasSuffix(" (кружок)") { return tr("at the %@ club", name) }
        guard !own.isEmpty, language == .russian else { return withPreposition(list(known + own)) }
        return withPreposition(list(known + [(own.count > 1 ? "предметам " : "предмету ") + list(own)]))
    }

    /// Returns "Russian teacher" or "algebra and physics teachers", because "a remark in Russian" would name a language.
    ///
    /// - Returns: nil in Russian, and for more than two subjects.
    func teachers(of subjects: [String]) -> String? {
        let names: [String] = subjects.withoutRepeats.map { subject in
            Self.spokenSubjects[subject.lowercased()].map { String($0.english.trimmingPrefix("the ")) } ?? Self.quoted(subject)
        }
        return language == .english && (1...2).contains(names.count) ? list(names) + (names.count > 1 ? " teachers" : " teacher") : nil
    }

    /// Returns a school's own name in quotation marks, without the word by which lists tell a club or a course from a subject.
    private static func quoted(_ subject: String) -> String {
        let name: String = subject.replacing(" (кружок)", with: "").replacing(" (курс)", with: "")
        return name.hasPrefix("«") ? name : "«\(name)»"
    }

    /// Returns «урок русского». The genitive follows from the listed dative, and a school's own name is quoted.
    func lesson(of subject: String) -> String {
        guard let known = Self.spokenSubjects[subject.lowercased()] else {
            return tr("the %@ lesson", Self.quoted(subject))
        }
        let endings: KeyValuePairs<String, String> = ["му": "го", "ке": "ки", "е": "ы", "ю": "я", "у": "а"]
        let genitive: [String] = known.dative.components(separatedBy: " ").map { word in
            endings.first { word.hasSuffix($0.key) }.map { "\(word.dropLast($0.key.count))\($0.value)" } ?? word
        }
        return tr("the %@ lesson", language == .russian ? genitive.joined(separator: " ") : String(known.english.trimmingPrefix("the ")))
    }

    /// Returns «занятие «Керамика»» for a club or an extended-day group, and nil for a lesson in a subject.
    func meeting(_ subject: String, number: Int?) -> String? {
        let name: String = subject.lowercased()
        if name.hasPrefix("гпд") || name.contains("продлён") || name.contains("продлен") { return tr("the extended-day group's session") }
        guard number.map(LessonNumber.isOfMeeting) == true, Self.spokenSubjects[name] == nil else { return nil }
        return tr("the %@ session", Self.quoted(subject))
    }

    private func withPreposition(_ subjects: String) -> String { (language == .russian ? "по " : "in ") + subjects }

    /// Returns «за контрольную» for a usual kind of work. Any other title is the teacher's own text, which no subject line may show.
    func forWork(_ title: String?) -> String? {
        let all: [Substring] = (title ?? "").lowercased().split { !$0.isLetter && $0 != "/" }
        switch all.first(where: { !["итоговая", "итоговый", "входная", "контрольный", "словарный"].contains($0) }) {
        case "контрольная", "к/р": return tr("for a class test")
        case "самостоятельная", "с/р": return tr("for a short test")
        case "лабораторная": return tr("for lab work")
        case "практическая": return tr("for practical work")
        case "домашняя", "д/з": return tr("for the homework")
        case "диктант": return tr("for a dictation")
        case "изложение": return tr("for a retelling")
        case "сочинение": return tr("for an essay")
        case "проект": return tr("for a project")
        case "тест": return tr("for a quiz")
        default: return nil
        }
    }

    /// Returns a mark as it follows "got": «5», «зачёт», "a 5".
    func spoken(mark value: String) -> String {
        if ["н/а", "осв", "обр", "уд", "неуд"].contains(value) { return "«\(language == .russian ? value : spelledOut(mark: value))»" }
        let hasArticle: Bool = language == .english && !value.contains("/")
        return (hasArticle ? "a " : "") + spelledOut(mark: value)
    }

    /// Returns «две пятёрки и четвёрка», or just the number of marks if one of them is of another scale.
    ///
    /// - Parameter isObject: whether it follows «получил», which takes the accusative.
    func counted(marks: [String], isObject: Bool) -> String {
        let numerals: [String] =
            language == .russian
            ? ["", "две ", "три ", "четыре ", "пять ", "шесть ", "семь ", "восемь ", "девять ", "десять "]
            : ["a ", "two ", "three ", "four ", "five ", "six ", "seven ", "eight ", "nine ", "ten "]
        func spelled(_ count: Int, _ text: String) -> String {
            let phrase: String = numerals.indices.contains(count - 1) ? numerals[count - 1] + text.drop { !$0.isLetter } : text
            return isObject && phrase.hasSuffix("ка") ? phrase.dropLast() + "у" : phrase
        }
        let values: [String] = marks.map { MarkValue.plain($0) }
        let groups: [[String]] = ["5", "4", "3", "2"].map { value in values.filter { $0 == value } }.filter { !$0.isEmpty }
        guard groups.joined().count == marks.count else { return spelled(marks.count, trn(marks.count, "%d mark", "%d marks")) }
        return list(groups.map { spelled($0.count, tally(of: $0)) })
    }
}
