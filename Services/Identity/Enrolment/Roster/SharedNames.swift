import Kernel
import Tables

/// Divides a cell that names several adults: «Пробина Ада Львовна (мама), Пробин Глеб Ильич (папа)».
///
/// A cell with anything but names and relations is not divided: «лишён прав» behind a name must not be overlooked.
enum SharedNames {
    struct Adult: Equatable {
        let name: String
        var relation: String = ""
    }

    private static let maximumAdults = 4
    private static let relations: Set<String> = [
        "мать", "мама", "отец", "папа", "бабушка", "дедушка", "тетя", "дядя", "отчим", "мачеха", "опекун", "попечитель",
    ]

    /// Returns the adults of a cell; nil where it has one bare name, or is not understood.
    static func adults(in cell: String) -> [Adult]? {
        guard cell.utf8.count <= 800, cell.split(whereSeparator: { !$0.isLetter }).count > 2 else { return nil }
        // A line may end between two names, or in the middle of one.
        let found: [Adult]? =
            adults(inParts: cell.split { $0.isNewline || ",;/".contains($0) })
            ?? adults(inParts: cell.split { ",;/".contains($0) })
        guard let found, let first = found.first, found.count <= maximumAdults else { return nil }
        return found.count > 1 || !first.relation.isEmpty ? found : nil
    }

    private static func isRelation(_ word: String) -> Bool { relations.contains(word.folded) }

    private static func adults(inParts parts: [Substring]) -> [Adult]? {
        var runs: [[String]] = []
        var leading: [String] = []
        for part in parts {
            // Dashes and the numbers of an enumeration are passed over.
            let pieces: [Substring] = part.split { $0.isWhitespace || "():".contains($0) }
            let words: [String] = pieces.filter { $0.count > 2 || $0.contains(where: \.isLetter) }.map(String.init)
            for run in words.split(separator: "и") {
                if !run.allSatisfy(isRelation) {
                    runs.append(leading + run)
                    leading = []
                } else if let last = runs.last, !last.contains(where: isRelation), !part.contains(":") {
                    runs[runs.count - 1] += run
                } else {
                    leading += run
                }
            }
        }
        var all: [Adult] = []
        for run in runs {
            let labels: [String] = run.filter(isRelation)
            let names: [String] = run.split(whereSeparator: isRelation).flatMap { Self.names(in: Array($0)) }
            guard labels.isEmpty || labels.count == names.count else { return nil }
            for (index, name) in names.enumerated() {
                let written = WrittenName(name)
                guard written.isEvident || !labels.isEmpty && !written.readings.isEmpty, isCapitalised(name) else {
                    return nil
                }
                all.append(Adult(name: name, relation: labels.isEmpty ? "" : labels[index].lowercased()))
            }
        }
        return all
    }

    private static func isCapitalised(_ name: String) -> Bool {
        name.split(separator: " ").allSatisfy { $0.first?.isUppercase == true || Gender(patronymic: String($0)) != nil }
    }

    /// Cuts two names with patronymics that only a space divides.
    private static func names(in words: [String]) -> [String] {
        for cut in 3...4 where words.count >= cut + 3 {
            let halves: [String] = [words[..<cut], words[cut...]].map { $0.joined(separator: " ") }
            let isWhole: Bool = halves.allSatisfy {
                WrittenName($0).likeliest?.patronymic.flatMap(Gender.init(patronymic:)) != nil
            }
            if isWhole, halves.allSatisfy({ $0.first?.isUppercase == true }) { return halves }
        }
        return [words.joined(separator: " ")]
    }
}
