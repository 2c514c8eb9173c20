import CExpat
import Glibc

extension XMLReader {
    /// Tells expat the letters of an encoding of one byte a letter, as the system knows them: windows-1251, ISO-8859-2.
    ///
    /// - Returns: whether the system knows the encoding.
    static func describe(_ name: UnsafePointer<CChar>, in encoding: inout XML_Encoding) -> Bool {
        guard let converter = iconv_open("UTF-32LE", name), Int(bitPattern: converter) != -1 else { return false }
        defer { iconv_close(converter) }
        // The map is a C array of 256 numbers, which Swift sees as a tuple.
        withUnsafeMutableBytes(of: &encoding.map) { map in
            for byte in 0..<256 { map.storeBytes(of: letter(UInt8(byte), by: converter), toByteOffset: byte * 4, as: Int32.self) }
        }
        (encoding.data, encoding.convert, encoding.release) = (nil, nil, nil)
        return true
    }

    /// Returns a byte's Unicode code point; -1 for a byte that is no character by itself.
    private static func letter(_ byte: UInt8, by converter: iconv_t) -> Int32 {
        var input: [CChar] = [CChar(bitPattern: byte)]
        var output: [CChar] = [0, 0, 0, 0]
        var unread = 1
        var room = 4
        input.withUnsafeMutableBufferPointer { input in
            output.withUnsafeMutableBufferPointer { output in
                var from = input.baseAddress
                var to = output.baseAddress
                _ = iconv(converter, &from, &unread, &to, &room)
            }
        }
        return room == 0 ? output.reversed().reduce(0) { $0 << 8 | Int32(UInt8(bitPattern: $1)) } : -1
    }
}
