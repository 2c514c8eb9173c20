import CZip
import Foundation

/// Makes an office file of an input, so that the fuzzer changes its XML and not its compression and checksums.
enum Workbook {
    /// - Parameter input: parts with the byte 1 between them; the first line of each is its name.
    static func packed(_ input: Data) -> Data {
        let path = "workbook-\(getpid()).zip"
        defer { unlink(path) }
        guard let archive = zip_open(path, ZIP_CREATE | ZIP_TRUNCATE, nil) else { fatalError("\(path) cannot be written") }
        // libzip reads the parts when it closes the archive, which is before the bytes are given back.
        input.withUnsafeBytes { bytes in
            for part in bytes.split(separator: 1).prefix(10) {
                let name = part.prefix { $0 != UInt8(ascii: "\n") }
                let content = UnsafeRawBufferPointer(rebasing: part.dropFirst(name.count + 1))
                guard let source = zip_source_buffer(archive, content.baseAddress, UInt64(content.count), 0) else { continue }
                let index = zip_file_add(archive, String(decoding: name, as: UTF8.self), source, 0)
                if index < 0 { zip_source_free(source) } else { zip_set_file_compression(archive, UInt64(index), ZIP_CM_STORE, 0) }
            }
            if zip_close(archive) != 0 { zip_discard(archive) }
        }
        return FileManager.default.contents(atPath: path) ?? Data()
    }
}
